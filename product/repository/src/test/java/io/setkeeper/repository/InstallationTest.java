package io.setkeeper.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallationTest {
  @TempDir private Path directory = Path.of("");

  @Test
  void anInstallationThatWasBrokenOffIsCompleted() throws IOException {
    Path home = Files.createDirectories(directory.resolve("home"));
    Files.writeString(home.resolve("backup"), "arguments");
    Path java = Files.createDirectories(home.resolve("java/bin")).resolve("java");
    Files.writeString(java, "program");
    assertThat(java.toFile().setExecutable(true)).isTrue();
    Path volume = Files.createDirectories(directory.resolve("volume"));
    Files.writeString(volume.resolve("backup"), "argu");

    Installation.copy(home, volume);

    assertThat(volume.resolve("backup")).hasContent("arguments");
    assertThat(volume.resolve("java/bin/java")).hasContent("program").isExecutable();
  }

  @Test
  void anotherProgramInstallsNothing() {
    assertThatThrownBy(() -> Installation.copy(directory, directory.resolve("volume")))
        .isInstanceOf(BackupFailure.class)
        .hasMessageContaining("setkeeper/backup");
  }
}
