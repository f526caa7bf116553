package io.setkeeper.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests for the output samples of the documentation. A {@code text} block that directly follows an
 * {@code sh} block is the output of its commands, with {@code …} for omissions.
 */
class OutputSamplesTest {
  private static final Path DOCS = Checkout.ROOT.resolve("docs");
  private static final Messages PRODUCT = Messages.ofTheProduct();

  /** The directories whose pages begin with a command and its output. */
  private static final List<String> TASKS =
      List.of("backup", "deploy", "local", "operate", "security", "sharding", "start");

  /** Pages in those directories that don't begin with a sample. */
  private static final Set<String> WITHOUT_OUTPUT = Set.of("security/rbac.md", "start/faq.md");

  /** The first sample begins within so many lines. */
  private static final int BEGINNING = 40;

  private static final Pattern SAMPLE =
      Pattern.compile("(?m)^ *```sh\\n(?:(?! *```).*\\n)*+ *```\\s+```text\\n((?s:.*?))^ *```");

  /** What kubectl prints for an object that it has changed. */
  private static final Pattern KUBECTL =
      Pattern.compile(
          "[\\w.]+/[\\w.-]+"
              + " (created|configured|unchanged|scaled|annotated|labeled|patched|restarted"
              + "|serverside-applied)");

  @ParameterizedTest
  @MethodSource("io.setkeeper.clients.DocumentsTest#pages")
  void theProductCanPrintEveryLineOfASample(Path page) throws IOException {
    assertThat(
            SAMPLE
                .matcher(Files.readString(page))
                .results()
                .flatMap(sample -> sample.group(1).lines())
                .map(String::strip)
                .filter(line -> !KUBECTL.matcher(line).matches())
                .filter(line -> !PRODUCT.unknownWords(line).isEmpty())
                .map(line -> "%s in: %s".formatted(PRODUCT.unknownWords(line), line)))
        .as("Words in %s that are in no matching message", page)
        .isEmpty();
  }

  @Test
  void everyTaskPageWithCommandsShowsOutputNearItsBeginning() throws IOException {
    assertThat(DocumentsTest.pages())
        .filteredOn(page -> TASKS.stream().map(DOCS::resolve).anyMatch(page::startsWith))
        .filteredOn(page -> !WITHOUT_OUTPUT.contains(DOCS.relativize(page).toString()))
        .allSatisfy(page -> {
          String text = Files.readString(page);
          assertThat(!text.contains("```sh") || beginsWithASample(text))
              .as("%s has a sample within its first %d lines", page, BEGINNING)
              .isTrue();
        });
  }

  private static boolean beginsWithASample(String text) {
    return SAMPLE
        .matcher(text)
        .results()
        .anyMatch(sample -> text.substring(0, sample.start(1)).lines().count() <= BEGINNING);
  }

  @Test
  void aLineMayCombineMessagesAndOmitTheirEnd() {
    Messages messages =
        Messages.of(Stream.of("Note: %s", "the volumes of {set} have {size}. Nothing restarts."));

    assertThat(messages.unknownWords("Note: the volumes of shop have 22Gi")).isEmpty();
    assertThat(messages.unknownWords("The volumes of shop have 22Gi. Nothing restarts")).isEmpty();
    assertThat(messages.unknownWords("The volumes of …")).isEmpty();
  }

  @Test
  void aSampleFailsOnceItsMessageIsReworded() {
    String line = "The volumes of shop have 22Gi";

    assertThat(PRODUCT.unknownWords(line)).isEmpty();
    assertThat(List.of("The PVCs of {set} have {size}", "The volumes of {set} have {size} each"))
        .allSatisfy(
            message -> assertThat(Messages.of(Stream.of(message)).unknownWords(line)).isNotEmpty());
  }

  @Test
  void inventedLinesFailAlthoughTheProductUsesAllTheirWords() {
    assertThat(
            List.of(
                "The volumes of shop were expanded to 22Gi",
                "The set has 3 voters and survives the failure of 1 member",
                "The backup of shop is ready",
                "All members are up to date"))
        .allSatisfy(line -> assertThat(PRODUCT.unknownWords(line)).as(line).isNotEmpty());
  }
}
