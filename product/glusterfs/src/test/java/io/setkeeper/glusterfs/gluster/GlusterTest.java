package io.setkeeper.glusterfs.gluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GlusterTest {
  @Test
  void aMachineWithoutGlusterfsIsToldWhatToInstall(@TempDir Path directory) {
    Path missing = directory.resolve("gluster");

    assertThatThrownBy(() -> new Gluster(missing.toString(), Optional.empty()).volumes())
        .isInstanceOf(GlusterFailure.class)
        .hasMessageContainingAll(missing + " can't be run", "glusterfs-server");
  }
}
