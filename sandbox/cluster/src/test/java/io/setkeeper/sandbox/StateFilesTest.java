package io.setkeeper.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateFilesTest {
  @Test
  void aNewDirectoryIsPrivate(@TempDir Path parent) throws IOException {
    StateFiles.take(parent.resolve("new")).close();

    assertThat(mode(parent.resolve("new"))).isEqualTo("rwx------");
  }

  @Test
  void aDirectoryThatOthersCouldReadBecomesPrivate(@TempDir Path directory) throws IOException {
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxr-x"));

    StateFiles.take(directory).close();

    assertThat(mode(directory)).isEqualTo("rwx------");
  }

  private static String mode(Path directory) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(directory));
  }
}
