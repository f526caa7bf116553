package io.setkeeper.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The test of the alerts, and of the board's queries. Prometheus' own promtool decides. Without it,
 * only the names are compared.
 */
@Needs(Need.PROMTOOL)
class AlertsIT {
  private static final Path RULES = Chart.DIRECTORY.resolve("monitoring/rules.yaml");
  private static final Path BOARD = Chart.DIRECTORY.resolve("monitoring/board.json");
  private static final Path TESTS = Path.of("src/test/promtool/alerts.yaml");
  private static final Path DAYS = TESTS.resolveSibling("days.yaml");
  private static final Path PAGE = Path.of("../../docs/operate/monitoring.md");

  private static List<String> alerts() {
    return Documents.tree(RULES).findValuesAsString("alert");
  }

  private static void promtool(String... arguments) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(arguments).redirectErrorStream(true).start();
    String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(printed).isZero();
  }

  @Test
  void eachOneFiresWhenItShouldAndOnlyThen() throws IOException, InterruptedException {
    promtool("promtool", "test", "rules", TESTS.toString(), DAYS.toString());
  }

  @Test
  void eachOneIsTestedAndDescribed() throws IOException {
    String tests = Files.readString(TESTS) + Files.readString(DAYS);
    String page = Files.readString(PAGE);
    assertThat(alerts())
        .isNotEmpty()
        .allSatisfy(name -> {
          assertThat(tests).contains("alertname=\"" + name + "\"");
          assertThat(page).contains("`" + name + "`");
        });
  }

  @Test
  void prometheusUnderstandsTheBoardsQueries(@TempDir Path directory)
      throws IOException, InterruptedException {
    ObjectNode file = Documents.empty();
    ObjectNode group = file.putArray("groups").addObject().put("name", "board");
    for (JsonNode query : Documents.tree(BOARD).path("panels").findValues("expr")) {
      group
          .withArray("rules")
          .addObject()
          .put("record", "query:" + group.path("rules").size())
          .put("expr", query.asString().replace("$__rate_interval", "1m"));
    }
    Path queries = Files.writeString(directory.resolve("queries.yaml"), file.toString());
    promtool("promtool", "check", "rules", queries.toString());
  }
}
