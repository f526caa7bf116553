package io.setkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTreeTest {
  @TempDir private Path directory = Path.of("");

  @Test
  void aDirectoryGoesWithItsLinksAndWhatTheyLeadToStays() throws IOException {
    Path outside = Files.createDirectory(directory.resolve("outside"));
    Path file = Files.writeString(outside.resolve("a"), "mine");
    Path inner = Files.createDirectories(directory.resolve("tree/inner"));
    Files.createSymbolicLink(inner.resolve("link"), outside);

    FileTree.delete(directory.resolve("tree"));
    FileTree.delete(directory.resolve("tree"));

    assertThat(directory.resolve("tree")).doesNotExist();
    assertThat(file).hasContent("mine");
  }
}
