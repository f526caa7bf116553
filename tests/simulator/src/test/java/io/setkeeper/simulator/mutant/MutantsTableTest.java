package io.setkeeper.simulator.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * The test that docs/contributing/simulator.md has the current table of mutants. {@code mvn -pl
 * tests/simulator -am test -Dtest=MutantsTableTest -Dsurefire.failIfNoSpecifiedTests=false
 * -Ddocs=write} updates the page.
 */
class MutantsTableTest {
  private static final Path DOCS = Path.of("../../docs/contributing/simulator.md");
  private static final String BEGIN = "<!-- mutants:begin -->\n";
  private static final String END = "<!-- mutants:end -->";

  private static String table() {
    return "\n| mutant | a sidecar or a command that | violates |\n|---|---|---|\n"
        + Arrays.stream(Mutant.values())
            .map(m -> "| `%s` | %s | `%s` |\n".formatted(m, m.does(), m.caughtBy()))
            .collect(Collectors.joining())
        + "\n";
  }

  @Test
  void thePageIsUpToDate() throws IOException {
    String page = Files.readString(DOCS);
    String head = page.substring(0, page.indexOf(BEGIN) + BEGIN.length());
    String expected = head + table() + page.substring(page.indexOf(END));
    if (System.getProperty("docs", "").equals("write")) {
      Files.writeString(DOCS, expected);
    }
    assertThat(Files.readString(DOCS))
        .as("docs/contributing/simulator.md is outdated: run this test with -Ddocs=write")
        .isEqualTo(expected);
  }

  @Test
  void everyInvariantInTheTableIsExplained() throws IOException {
    String page = Files.readString(DOCS);

    assertThat(Mutant.values())
        .allSatisfy(mutant -> assertThat(page).contains("\n| `" + mutant.caughtBy() + "` | "));
  }
}
