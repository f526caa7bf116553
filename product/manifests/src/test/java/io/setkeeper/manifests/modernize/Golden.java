package io.setkeeper.manifests.modernize;

import io.setkeeper.testkit.ExpectedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A stored text to compare a result with. {@code -Dexpected=write} writes it; read it before you
 * commit it.
 */
final class Golden {
  private static final Path DIRECTORY =
      Path.of("src/test/resources/io/setkeeper/manifests/modernize").toAbsolutePath();

  private Golden() {}

  static String read(String name) throws IOException {
    return Files.readString(DIRECTORY.resolve(name));
  }

  static void check(String name, String text) {
    ExpectedFile.check(DIRECTORY.resolve(name), text);
  }
}
