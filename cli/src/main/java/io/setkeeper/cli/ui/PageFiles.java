package io.setkeeper.cli.ui;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The page's files, which are in the command's jars. */
final class PageFiles {
  private static final Pattern NAME = Pattern.compile("([a-z]+/)?[a-z]+\\.[a-z]+");
  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");

  private PageFiles() {}

  static Optional<String> read(String name) {
    return switch (name) {
      case "uplot.js" -> ofUplot("uPlot.esm.js");
      case "uplot.css" -> ofUplot("uPlot.min.css");
      default -> NAME.matcher(name).matches() ? resource("page/" + name) : Optional.empty();
    };
  }

  static String type(String name) {
    return TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "text/plain");
  }

  /** A WebJar has its version in its paths. */
  private static Optional<String> ofUplot(String file) {
    return resource("/META-INF/maven/org.webjars.npm/uplot/pom.properties")
        .flatMap(text -> Pattern.compile("version=(\\S+)").matcher(text).results().findFirst())
        .flatMap(
            version ->
                resource(
                    "/META-INF/resources/webjars/uplot/%s/dist/%s"
                        .formatted(version.group(1), file)));
  }

  private static Optional<String> resource(String path) {
    try (InputStream in = PageFiles.class.getResourceAsStream(path)) {
      return in == null
          ? Optional.empty()
          : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
