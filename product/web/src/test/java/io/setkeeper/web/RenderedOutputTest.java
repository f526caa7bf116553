package io.setkeeper.web;

import io.setkeeper.status.ClusterJson;
import io.setkeeper.status.ClusterStatus;
import io.setkeeper.status.StatusJson;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.explain.ExplainJson;
import io.setkeeper.status.explain.ExplainText;
import io.setkeeper.status.explain.SetExplanation;
import io.setkeeper.status.history.HistoryJson;
import io.setkeeper.status.history.HistoryText;
import io.setkeeper.status.history.SetHistory;
import io.setkeeper.status.overview.ClusterSummary;
import io.setkeeper.status.overview.Overview;
import io.setkeeper.status.overview.OverviewJson;
import io.setkeeper.status.overview.SetRow;
import io.setkeeper.status.view.ClusterTable;
import io.setkeeper.status.view.Colours;
import io.setkeeper.status.view.OverviewTable;
import io.setkeeper.status.view.SetTable;
import io.setkeeper.testkit.ExpectedFile;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The text and JSON for deployments whose members answer. */
@Isolated("sets the default time zone")
class RenderedOutputTest {
  private final TimeZone zone = TimeZone.getDefault();

  @BeforeEach
  void useUtc() {
    TimeZone.setDefault(TimeZone.getTimeZone(ZoneOffset.UTC));
  }

  @AfterEach
  void restoreTimeZone() {
    TimeZone.setDefault(zone);
  }

  private static void check(String name, List<String> text, JsonNode json) {
    ExpectedFile.check(
        "rendered/" + name + ".txt",
        String.join("\n", text) + "\n\n" + json.toPrettyString() + "\n");
  }

  @Test
  void theOutputForAReplicaSetIsUnchanged() {
    Map.of("healthy", PageState.orders(3), "troubled", PageState.troubled())
        .forEach((name, set) -> {
          SetRow.Answers answers = set.row().answers().orElseThrow();
          StatusSnapshot state = answers.state();
          check(
              "status-" + name,
              SetTable.render(state, new Colours(true), List.of()),
              StatusJson.of(state.status()));
          SetExplanation explanation =
              SetExplanation.of("prod", MadeUpSet.NOW, "shop", "orders", "rs0", answers.snapshot());
          check("explain-" + name, ExplainText.lines(explanation), ExplainJson.of(explanation));
        });
    SetHistory history = PageState.orders(3).history();
    check("history", new HistoryText(history, ZoneOffset.UTC).lines(), HistoryJson.of(history));
  }

  @Test
  void theOutputForAShardedClusterIsUnchanged() {
    MadeUpCluster cluster = new MadeUpCluster().draining(2);
    check(
        "sharded-status",
        ClusterTable.render(cluster.status(), new Colours(true), List.of()),
        ClusterJson.of(cluster.status()));
    ClusterStatus troubled =
        cluster.serving(1).down("orders-shard-0", 2).without("orders-shard-1").status();
    check(
        "sharded-explain",
        ClusterTable.explanation(troubled, MadeUpSet.prod()),
        ClusterJson.of(troubled));
    check(
        "sharded-history",
        new HistoryText(cluster.history().merged(), ZoneOffset.UTC).lines(),
        cluster.history().json());
  }

  @Test
  void theOverviewIsUnchanged() {
    ClusterSummary cluster = new MadeUpCluster().serving(1).row().summary();
    Overview.Listing all =
        new Overview.Listing(
            Stream.concat(
                    PageState.prod(6).rows().stream().map(SetRow::summary), cluster.sets().stream())
                .toList(),
            List.of(cluster));
    check("overview", OverviewTable.render(all, MadeUpSet.NOW), OverviewJson.of(all));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "problems",
        "operation",
        "backup-gaps",
        "unreadable-set",
        "sharded-draining",
        "sharded-problems",
        "sharded-list"
      })
  void theResponseForTheWebUiIsUnchanged(String name) {
    PageState state = PageState.named(name);
    ExpectedFile.check("rendered/web-" + name + ".json", state.answer().toPrettyString() + "\n");
  }
}
