package io.setkeeper.release;

import io.setkeeper.image.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names of a release's images, which become the defaults of its CLI, chart and manifests.
 *
 * <p>The chart gets them in its templates. As values, they would keep the old images running after
 * {@code helm upgrade --reuse-values}.
 *
 * @param registry the registry and the path in it
 */
record ImageNames(String registry, String version) {
  /** An image as the sources name it. The chart's templates compute the tag. */
  private static final Pattern UNPUBLISHED =
      Pattern.compile(
          "(?<![\\w/.-])localhost/setkeeper/(keeper|backup|glusterfs)(?![\\w/-])(:\\d[\\w.-]*)?");

  /** Writes the names into an unpacked release. */
  void writeTo(Path release) throws IOException {
    Files.writeString(release.resolve("registry"), registry + "\n");
    for (Path file : Directories.everything(release.resolve("deploy"))) {
      if (Files.isRegularFile(file)) {
        Files.writeString(file, renamed(Files.readString(file)));
      }
    }
    Path chart = release.resolve(Layout.CHART).resolve("Chart.yaml");
    Files.writeString(
        chart,
        Files.readString(chart)
            .replaceAll("(?m)^(version|appVersion): .*", "$1: \"%s\"".formatted(version)));
  }

  private String renamed(String text) {
    return UNPUBLISHED
        .matcher(text)
        .replaceAll(image ->
            Matcher.quoteReplacement(
                registry + "/" + image.group(1) + (image.group(2) == null ? "" : ":" + version)));
  }
}
