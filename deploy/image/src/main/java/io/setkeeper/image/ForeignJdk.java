package io.setkeeper.image;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/**
 * A JDK for another platform, as its file {@code release} describes it. The build never runs it.
 *
 * @param os the operating system, such as {@code Linux} or {@code Darwin}
 * @param architecture OCI's name of the architecture
 */
public record ForeignJdk(Path home, String os, String architecture, String vendor, String version) {
  /**
   * Reads the JDK in a directory.
   *
   * @throws Unbuildable there is no JDK with jmods
   */
  public static ForeignJdk in(Path home) throws IOException {
    for (String file : List.of("release", "jmods/java.base.jmod")) {
      if (!Files.exists(home.resolve(file))) {
        throw new Unbuildable(
            "%s has no %s: put a JDK 25 with its jmods there".formatted(home, file));
      }
    }
    Properties release = new Properties();
    try (Reader text = Files.newBufferedReader(home.resolve("release"))) {
      release.load(text);
    }
    return new ForeignJdk(
        home,
        value(release, "OS_NAME"),
        Machine.architectureOf(value(release, "OS_ARCH")),
        value(release, "IMPLEMENTOR"),
        value(release, "JAVA_VERSION"));
  }

  private static String value(Properties release, String key) {
    return release.getProperty(key, "unknown").replace("\"", "");
  }

  /** The options with which jlink links a runtime from the JDK in a directory. */
  static List<String> linkOptions(Path home) {
    return List.of("--module-path", home.resolve("jmods").toString());
  }
}
