package io.setkeeper.manifests.modernize;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A stored text to compare a result with. {@code -Dgolden=write} writes it; read it before you
 * commit it.
 */
final class Golden {
  private static final Path FOLDER =
      Path.of("src/test/resources/io/setkeeper/manifests/modernize").toAbsolutePath();

  private Golden() {}

  static String read(String name) throws IOException {
    return Files.readString(FOLDER.resolve(name));
  }

  static void check(String name, String text) throws IOException {
    Path file = FOLDER.resolve(name);
    if ("write".equals(System.getProperty("golden"))) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, text);
    }
    assertThat(text).as(name).isEqualTo(Files.readString(file));
  }
}
