package io.setkeeper.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Printed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests for the links to the documentation pages, from other pages and from the sources, and for
 * what they say about the build. {@link ReadmeIT} checks that the README's commands work.
 */
class DocumentsTest {

  /** A link without a scheme: its file, which is empty for the same page, and its anchor. */
  private static final Pattern LINK = Pattern.compile("]\\(([^)#:]*)(?:#([^)]+))?\\)");

  /** A page that a source file names, optionally with a section, an alert or an anchor. */
  private static final Pattern MENTION =
      Pattern.compile("(docs/[\\w/-]+\\.md)(?:, \"?([A-Z][\\w -]*\\w)|#([\\w-]+))?");

  /** A command that changes a Kubernetes cluster, up to the next command of its line. */
  private static final Pattern CHANGE =
      Pattern.compile(
          "(kubectl (annotate|apply|cordon|create|delete|drain|label|patch|rollout|scale|set|taint)"
              + "|helm (install|rollback|uninstall|upgrade)) [^|&]*");

  private static final Pattern SOURCE =
      Pattern.compile(".*\\.(java|properties|yaml|tpl|txt|js|json|xml|sh)");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

  @Test
  void theReadmesTestCommandIsTheOneThatTheBuildRuns() throws IOException {
    assertThat(Readme.named("README.md").commands()).contains("mvn verify");
    assertThat(Files.readAllLines(Checkout.ROOT.resolve(".ci/run")))
        .contains(
            "stage mvn -B verify", "start checks when_idle .ci/check", "finish checks || code=$?");
  }

  @Test
  void theChineseReadmeHasTheSameCommands() {
    assertThat(Readme.named("README.zh-CN.md").commands())
        .isEqualTo(Readme.named("README.md").commands());
  }

  @ParameterizedTest
  @MethodSource("pages")
  void everyLinkLeadsToAFileAndItsAnchor(Path page) {
    assertThat(LINK.matcher(prose(page)).results())
        .allSatisfy(link -> {
          Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
          assertThat(target).exists();
          if (link.group(2) != null) {
            assertThat(anchors(target)).as(link.group()).contains(link.group(2));
          }
        });
  }

  @Test
  void everyPageAndSectionThatASourceNamesExists() throws IOException {
    List<MatchResult> mentions =
        sources().stream().flatMap(file -> MENTION.matcher(text(file)).results()).toList();

    assertThat(mentions)
        .anyMatch(mention -> "SetkeeperNoPrimary".equals(mention.group(2)))
        .allSatisfy(mention -> {
          Path page = Checkout.ROOT.resolve(mention.group(1));
          assertThat(page).exists();
          if (mention.group(3) != null) {
            assertThat(anchors(page)).as(mention.group()).contains(mention.group(3));
          }
          String section = mention.group(2);
          if (section != null) {
            assertThat(text(page))
                .withFailMessage("There is no such heading or row: %s", mention.group())
                .containsAnyOf("# " + section, "| `" + section + "` |");
          }
        });
  }

  @ParameterizedTest
  @MethodSource("manual")
  void everyCommandThatChangesAClusterNamesItsContext(Path page) {
    assertThat(
            Printed.blocks(text(page), "sh")
                .flatMap(block -> block.replace("\\\n", "").lines())
                .flatMap(line -> CHANGE.matcher(line).results().map(MatchResult::group)))
        .as("The commands of %s", page)
        .allMatch(command -> command.contains("-context "));
  }

  @Test
  void theIndexListsEveryPage() throws IOException {
    Path docs = Checkout.ROOT.resolve("docs");
    Path index = docs.resolve("README.md");

    assertThat(text(index))
        .contains(
            pages().stream()
                .filter(page -> page.startsWith(docs) && !page.equals(index))
                .filter(page -> !page.startsWith(docs.resolve("decisions")))
                .filter(page -> !page.startsWith(docs.resolve("reference/cli")))
                .map(page -> "](%s)".formatted(docs.relativize(page)))
                .toList());
  }

  /** The anchors that GitHub generates from a page's headings. */
  private static List<String> anchors(Path page) {
    return HEADING
        .matcher(prose(page))
        .results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-'))
        .toList();
  }

  private static String prose(Path page) {
    return CODE_BLOCK.matcher(text(page)).replaceAll("");
  }

  /** Bytes that are not UTF-8 are replaced: some inputs of tests have other encodings. */
  private static String text(Path file) {
    try {
      return new String(Files.readAllBytes(file), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The source files, without the directories that a build may be writing to. */
  private static List<Path> sources() throws IOException {
    List<Path> found = new ArrayList<>();
    for (String directory : List.of("product", "sandbox", "cli", "tests", "deploy")) {
      addSources(Checkout.ROOT.resolve(directory), found);
    }
    return found;
  }

  private static void addSources(Path directory, List<Path> found) throws IOException {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        if (Files.isDirectory(entry) && !entry.endsWith("target")) {
          addSources(entry, found);
        } else if (SOURCE.matcher(entry.toString()).matches()) {
          found.add(entry);
        }
      }
    }
  }

  /**
   * The pages for users, who may have several Kubernetes clusters. The one on modernize uses the
   * current context.
   */
  static List<Path> manual() throws IOException {
    Path docs = Checkout.ROOT.resolve("docs");
    return pages().stream()
        .filter(page -> page.startsWith(docs) && !page.startsWith(docs.resolve("contributing")))
        .toList();
  }

  static List<Path> pages() throws IOException {
    Path checkout = Checkout.ROOT;
    try (Stream<Path> top = Files.list(checkout);
        Stream<Path> docs = Files.walk(checkout.resolve("docs"));
        Stream<Path> benchmarks = Files.list(checkout.resolve("tests/benchmarks"))) {
      return Stream.of(top, docs, benchmarks, Stream.of(checkout.resolve("examples/README.md")))
          .flatMap(pages -> pages)
          .filter(page -> page.toString().endsWith(".md"))
          .sorted()
          .toList();
    }
  }
}
