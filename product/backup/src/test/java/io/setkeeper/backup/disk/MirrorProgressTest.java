package io.setkeeper.backup.disk;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MirrorProgressTest {
  @Test
  void aCopyThatDoesNotFitIsRefusedBeforeItsFirstByte(@TempDir Path directory) {
    MirrorProgress progress = new MirrorProgress("Copying", _ -> {}, directory, () -> true);

    assertThatThrownBy(() -> progress.shouldContinue(0, 1L << 60))
        .hasMessageContaining("of free disk space");
  }
}
