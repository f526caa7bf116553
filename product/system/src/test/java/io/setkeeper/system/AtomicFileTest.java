package io.setkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {
  @TempDir private Path directory = Path.of("");

  @Test
  void aWriteThatFailsLeavesTheOldContent() throws IOException {
    Path file = Files.writeString(directory.resolve("a"), "old");

    assertThatThrownBy(() ->
            AtomicFile.replace(
                file,
                temporary -> {
                  Files.writeString(temporary, "ne");
                  throw new IOException("the disk is full");
                }))
        .hasMessage("the disk is full");
    assertThat(file).hasContent("old");
  }

  @Test
  void theLeftoverOfACrashDoesNotPassOnItsPermissions() throws IOException {
    Path file = Files.writeString(directory.resolve("a"), "old");
    Files.writeString(directory.resolve("a.new"), "half");
    var ownerOnly = PosixFilePermissions.fromString("rw-------");

    AtomicFile.replace(
        file,
        temporary ->
            Files.writeString(
                Files.createFile(temporary, PosixFilePermissions.asFileAttribute(ownerOnly)),
                "new"));

    assertThat(file).hasContent("new");
    assertThat(Files.getPosixFilePermissions(file)).isEqualTo(ownerOnly);
    assertThat(directory.resolve("a.new")).doesNotExist();
  }
}
