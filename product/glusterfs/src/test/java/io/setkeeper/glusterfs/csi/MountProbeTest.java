package io.setkeeper.glusterfs.csi;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountProbeTest {
  /** The driver unmounts a dead volume, so only the kernel's own message may mean that. */
  @Test
  void aPathThatCantBeReadIsNeitherAliveNorDead(@TempDir Path directory) {
    Path missing = directory.resolve("mount");

    assertThatThrownBy(() -> new MountProbe(Duration.ofMinutes(1)).ask(missing))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith(missing + " can't be read");
  }
}
