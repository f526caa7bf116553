package io.setkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SearchPathTest {
  @TempDir private Path directory = Path.of("");

  @Test
  void theFirstExecutableFileIsFound() throws IOException {
    Files.createDirectories(directory.resolve("a/tool"));
    tool("b", "rw-------");
    Path first = tool("c", "rwx------");
    tool("d", "rwx------");

    assertThat(SearchPath.find(":@/a:@/b:@/c:@/d".replace("@", directory.toString()), "tool"))
        .contains(first);
  }

  private Path tool(String in, String permissions) throws IOException {
    Path file = Files.createFile(Files.createDirectory(directory.resolve(in)).resolve("tool"));
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
  }
}
