package io.setkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTreeTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void aFolderGoesWithItsLinksAndWhatTheyLeadToStays() throws IOException {
    Path outside = Files.createDirectory(folder.resolve("outside"));
    Path file = Files.writeString(outside.resolve("a"), "mine");
    Path inner = Files.createDirectories(folder.resolve("tree/inner"));
    Files.createSymbolicLink(inner.resolve("link"), outside);

    FileTree.delete(folder.resolve("tree"));
    FileTree.delete(folder.resolve("tree"));

    assertThat(folder.resolve("tree")).doesNotExist();
    assertThat(file).hasContent("mine");
  }
}
