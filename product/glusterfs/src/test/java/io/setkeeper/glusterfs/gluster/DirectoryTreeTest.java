package io.setkeeper.glusterfs.gluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryTreeTest {
  @TempDir private Path directory = Path.of("");

  @Test
  void whatALinkLeadsToStays() throws IOException {
    Path outside = Files.createDirectory(directory.resolve("outside"));
    Path file = Files.writeString(outside.resolve("a"), "mine");
    Path tree = directory.resolve("tree");
    Files.createDirectories(tree.resolve("b/c"));
    Files.writeString(tree.resolve("b/c/d"), "data");
    Files.createSymbolicLink(tree.resolve("b/folder"), outside);
    Files.createSymbolicLink(tree.resolve("file"), file);
    Files.createSymbolicLink(tree.resolve("nowhere"), directory.resolve("gone"));

    DirectoryTree.empty(tree);

    assertThat(tree).isEmptyDirectory();
    assertThat(file).hasContent("mine");
  }

  @Test
  void aLinkInPlaceOfTheDirectoryIsNotFollowed() throws IOException {
    Path file = Files.writeString(directory.resolve("a"), "mine");
    Path link = Files.createSymbolicLink(directory.resolve("link"), directory);

    DirectoryTree.delete(link);

    assertThat(file).exists();
  }

  @Test
  void aDirectoryThatIsGoneIsDeleted() throws IOException {
    DirectoryTree.delete(directory.resolve("gone"));

    assertThat(directory).isEmptyDirectory();
  }
}
