package io.setkeeper.backup.pull;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PullDirectoryTest {
  @Test
  void aPodOfAnotherNodeIsNotKnownToHaveStopped(@TempDir Path path) throws IOException {
    Files.writeString(path.resolve("pods"), "without-a-boot\n");
    try (PullDirectory work = PullDirectory.take(path).orElseThrow()) {
      assertThat(work.begin("cut-off", "first")).containsExactly("without-a-boot");
      assertThat(work.begin("killed", "second")).containsExactly("without-a-boot");
      assertThat(work.begin("next", "second")).containsExactly("killed", "without-a-boot");
    }
  }
}
