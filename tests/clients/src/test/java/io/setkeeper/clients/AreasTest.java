package io.setkeeper.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests that {@code .ci/areas}, from which {@code .ci/changed} selects, fits the checkout. */
class AreasTest {
  private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
  private static final Pattern TEST_METHOD =
      Pattern.compile("(?ms)^ +@\\w*Test(?:Factory)?\\b.*?^ +(?:void|\\w+<[^\n]*>) (\\w+)\\(");

  private static final List<Row> TEST_ROWS = new ArrayList<>();
  private static final List<Row> PATH_ROWS = new ArrayList<>();
  private static final List<Method> METHODS = new ArrayList<>();
  private static final List<String> MODULES = new ArrayList<>();

  /** An area with its tests, or a path with its areas. */
  private record Row(String key, List<String> values) {}

  /** A method of an integration test. */
  private record Method(Path file, String name) {
    boolean isNamedBy(String entry) {
      String[] parts = entry.split("#", 2);
      return file.endsWith(parts[0] + ".java") && (parts.length == 1 || name.startsWith(parts[1]));
    }
  }

  @BeforeAll
  static void readTheTable() throws IOException {
    List<Row> section = TEST_ROWS;
    for (String line : Files.readAllLines(Checkout.ROOT.resolve(".ci/areas"))) {
      if (line.equals("[paths]")) {
        section = PATH_ROWS;
      } else if (!line.isBlank() && !line.startsWith("#") && !line.equals("[tests]")) {
        List<String> words = List.of(line.strip().split("\\s+", -1));
        section.add(new Row(words.getFirst(), words.subList(1, words.size())));
      }
    }
  }

  @BeforeAll
  static void findTheTests() throws IOException {
    MODULE
        .matcher(Files.readString(Checkout.ROOT.resolve("pom.xml")))
        .results()
        .forEach(match -> MODULES.add(match.group(1)));
    for (String module : MODULES) {
      try (Stream<Path> files = Files.walk(Checkout.ROOT.resolve(module).resolve("src"))) {
        for (Path file : files.filter(it -> it.toString().endsWith("IT.java")).toList()) {
          var matches = TEST_METHOD.matcher(Files.readString(file)).results().toList();
          assertThat(matches).as("the test methods of %s", file).isNotEmpty();
          matches.forEach(it -> METHODS.add(new Method(file, it.group(1))));
        }
      }
    }
  }

  @Test
  void everyIntegrationTestHasAnArea() {
    List<String> entries = values(TEST_ROWS);

    assertThat(METHODS)
        .isNotEmpty()
        .filteredOn(method -> entries.stream().noneMatch(method::isNamedBy))
        .as("the tests without an area: add them to .ci/areas")
        .isEmpty();
  }

  @Test
  void everyTestInTheTableIsExactlyOneClassOrMethod() {
    assertThat(values(TEST_ROWS))
        .filteredOn(entry -> matches(entry) != 1)
        .as("the names in .ci/areas that fit no test, or several")
        .isEmpty();
  }

  @Test
  void everyPathInTheTableExists() {
    assertThat(keys(PATH_ROWS))
        .filteredOn(path -> !exists(path))
        .as("the paths in .ci/areas that are neither a file, a directory nor a package")
        .isEmpty();
  }

  @Test
  void aPathHasOneRowAndNamesItsAreas() {
    assertThat(keys(PATH_ROWS)).doesNotHaveDuplicates();
    assertThat(PATH_ROWS).filteredOn(row -> row.values().isEmpty()).isEmpty();
  }

  @Test
  void theAreasOfThePathsAreThoseOfTheTests() {
    assertThat(values(PATH_ROWS))
        .filteredOn(area -> !area.equals("-") && !area.equals("simulator"))
        .hasSameElementsAs(keys(TEST_ROWS));
  }

  private static long matches(String entry) {
    Stream<Method> named = METHODS.stream().filter(method -> method.isNamedBy(entry));
    return entry.contains("#") ? named.count() : named.map(Method::file).distinct().count();
  }

  private static boolean exists(String path) {
    return Files.exists(Checkout.ROOT.resolve(path))
        || MODULES.stream()
            .filter(module -> path.startsWith(module + "/"))
            .anyMatch(module -> hasPackage(module, path.substring(module.length() + 1)));
  }

  private static boolean hasPackage(String module, String name) {
    Path sources = Checkout.ROOT.resolve(module).resolve("src/main/java/io/setkeeper");
    String[] roots = sources.toFile().list();
    return roots != null
        && Stream.of(roots).anyMatch(root -> Files.exists(sources.resolve(root).resolve(name)));
  }

  private static List<String> keys(List<Row> rows) {
    return rows.stream().map(Row::key).toList();
  }

  private static List<String> values(List<Row> rows) {
    return rows.stream().flatMap(row -> row.values().stream()).toList();
  }
}
