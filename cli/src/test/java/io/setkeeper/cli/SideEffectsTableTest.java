package io.setkeeper.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.engine.SideEffectReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The test that the resource {@code side-effects.md} says for every operation what it does to
 * everything that a set can have, and that the code has what the table says.
 */
class SideEffectsTableTest {
  private static final Path TABLE = Path.of("src/test/resources/io/setkeeper/cli/side-effects.md");
  private static final int FEATURES = 9;
  private static final Pattern CELL = Pattern.compile("works|(waits|warns|refuses) \\d+(, \\d+)*");

  /** The commands that only read a set, write files, or act on a sandbox or a repository. */
  private static final Set<String> CHANGING_NO_SET =
      Set.of(
          "add shard",
          "admission-policy",
          "advise",
          "backup acknowledge",
          "backup list",
          "backup log",
          "backup pull",
          "backup pull-cronjob",
          "check",
          "completion",
          "connect",
          "create",
          "down",
          "explain",
          "glusterfs hook",
          "glusterfs serve",
          "glusterfs volumes",
          "help",
          "history",
          "install",
          "kubeconfig",
          "logs",
          "modernize",
          "simulate",
          "status",
          "ui",
          "uninstall",
          "up",
          "uri",
          "version");

  private final List<List<String>> operations;
  private final List<List<String>> notes;

  SideEffectsTableTest() throws IOException {
    String[] parts = Files.readString(TABLE).split("\n## Notes\n", 2);
    operations = rows(parts[0]);
    notes = rows(parts[1]);
  }

  private static List<List<String>> rows(String text) {
    return text.lines()
        .filter(it -> it.startsWith("| "))
        .skip(1)
        .map(it -> Stream.of(it.substring(1).split("\\|")).map(String::strip).toList())
        .toList();
  }

  private static Stream<String> matches(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(it -> it.group(1));
  }

  private static Stream<String> wordsOfComment(String cell) {
    return matches("<!-- (.*) -->", cell).flatMap(it -> Stream.of(it.split(" ")));
  }

  private Stream<String> cells() {
    return operations.stream().flatMap(it -> it.stream().skip(1));
  }

  private List<String> references() {
    return notes.stream().flatMap(it -> wordsOfComment(it.getLast())).toList();
  }

  @Test
  void everyKindOfOperationHasOneRow() {
    assertThat(operations.stream().flatMap(it -> wordsOfComment(it.getFirst())))
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(OperationKind.values()).map(Enum::name).toList());
  }

  @Test
  void everyCommandHasARowUnlessItChangesNoSet() {
    List<String> named =
        operations.stream().flatMap(it -> matches("`(.+?)`", it.getFirst())).toList();
    List<String> existing = new CommandModes().commandsAndOptions().toList();

    assertThat(existing).containsAll(named).containsAll(CHANGING_NO_SET);
    assertThat(existing)
        .filteredOn(it -> !it.contains(" -") && !CHANGING_NO_SET.contains(it))
        .as("Add a row to %s", TABLE)
        .isSubsetOf(named);
  }

  @Test
  void everyCellWorksOrRefersToNotes() {
    assertThat(operations).allSatisfy(it -> assertThat(it).hasSize(1 + FEATURES));
    assertThat(cells()).allMatch(CELL.asMatchPredicate());
    assertThat(cells().flatMap(it -> matches("(\\d+)", it)).distinct())
        .containsExactlyInAnyOrderElementsOf(notes.stream().map(List::getFirst).toList());
  }

  @Test
  void everyNoteNamesReasonCodesOrTestsThatExist() throws IOException {
    Map<String, List<Path>> sources = sources();

    assertThat(notes).allMatch(it -> wordsOfComment(it.getLast()).findAny().isPresent());
    for (String reference : references()) {
      String[] names = reference.split("[.#]", 2);
      String declaration = (reference.contains("#") ? " void " : "  ") + names[1] + "(";
      assertThat(sources.getOrDefault(names[0] + ".java", List.of()))
          .as(reference)
          .anySatisfy(it -> assertThat(it).content(UTF_8).contains(declaration));
    }
  }

  @Test
  void everySharedSideEffectHasANote() {
    Set<SideEffectReason> kindsOfMember =
        Set.of(
            SideEffectReason.DELAYED,
            SideEffectReason.HIDDEN,
            SideEffectReason.NON_VOTING,
            SideEffectReason.ARBITER);

    assertThat(List.of(SideEffectReason.values()))
        .filteredOn(it -> !kindsOfMember.contains(it))
        .map(it -> "SideEffectReason." + it)
        .isSubsetOf(references());
  }

  /** The Java files by name. The builds of other modules may be changing their own directories. */
  private static Map<String, List<Path>> sources() throws IOException {
    List<Path> found = new ArrayList<>();
    for (String group : List.of("product", "tests")) {
      try (Stream<Path> modules = Files.list(Path.of("..", group))) {
        for (Path root : modules.map(it -> it.resolve("src")).filter(Files::exists).toList()) {
          try (Stream<Path> files = Files.walk(root)) {
            files.forEach(found::add);
          }
        }
      }
    }
    return found.stream().collect(Collectors.groupingBy(it -> it.getFileName().toString()));
  }
}
