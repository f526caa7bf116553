package io.setkeeper.cli.create;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.template.ImageName;
import io.setkeeper.manifests.template.KnownImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The copies of {@link KnownImages#DEFAULT_MONGOD} in files that can't refer to it. {@code
 * -Ddocs=write} updates them.
 */
class DefaultImageTest {
  private static final Pattern VERSION =
      Pattern.compile(
          "(?<=docker\\.io/library/mongo:|newTag: |--to |patch version, such as `)8\\.0\\.\\d+");

  @ParameterizedTest
  @ValueSource(strings = {"deploy/chart", "deploy/mongodb-8.0", "docs"})
  void everyCopyHasTheDefaultVersion(String directory) throws IOException {
    String version = ImageName.tag(KnownImages.DEFAULT_MONGOD);
    List<String> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("..", directory))) {
      for (Path file : files.filter(it -> it.toString().matches(".*\\.(md|yaml|tpl)")).toList()) {
        if ("write".equals(System.getProperty("docs"))) {
          Files.writeString(file, VERSION.matcher(Files.readString(file)).replaceAll(version));
        }
        VERSION.matcher(Files.readString(file)).results().forEach(it -> found.add(it.group()));
      }
    }

    assertThat(found).as("To update the files, add -Ddocs=write").containsOnly(version);
  }
}
