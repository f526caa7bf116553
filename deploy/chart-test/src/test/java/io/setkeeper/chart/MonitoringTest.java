package io.setkeeper.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The test of the objects for Prometheus and Grafana. Both texts come from the files as they are.
 */
class MonitoringTest {
  private static final Path RULES = Chart.DIRECTORY.resolve("monitoring/rules.yaml");
  private static final Path BOARD = Chart.DIRECTORY.resolve("monitoring/board.json");

  private static Map<String, ObjectNode> render(String... values) {
    return Chart.render("mongo", "1.31.0", values);
  }

  @Test
  void theAlertsAreThoseOfTheRuleFile() {
    Map<String, ObjectNode> objects = render("monitoring.alerts=true");
    assertThat(objects).containsKey("PrometheusRule mongo");
    assertThat(objects.getOrDefault("PrometheusRule mongo", Documents.empty()).path("spec"))
        .isEqualTo(Documents.tree(RULES));
  }

  @Test
  void theBoardIsTheFile() throws IOException {
    JsonNode map =
        render("monitoring.board=true").getOrDefault("ConfigMap mongo-board", Documents.empty());
    assertThat(map.at("/data/setkeeper.json").asString()).isEqualTo(Files.readString(BOARD));
  }

  @Test
  void thePrometheusOperatorFindsItsObjectsByTheirLabels() {
    Map<String, ObjectNode> objects =
        render(
            "monitoring.metrics=true", "monitoring.alerts=true", "monitoring.labels.release=stack");
    assertThat(List.of("PodMonitor mongo", "PrometheusRule mongo"))
        .allSatisfy(name ->
            assertThat(
                    objects
                        .getOrDefault(name, Documents.empty())
                        .at("/metadata/labels/release")
                        .asString())
                .isEqualTo("stack"));
  }

  @Test
  void aNullDisablesAllOfIt() {
    assertThat(render("monitoring=null")).isEqualTo(render());
  }

  @Test
  void withoutNetworkPoliciesPrometheusNeedsNone() {
    assertThat(render("monitoring.metrics=true", "networkPolicy.enabled=false").keySet())
        .contains("PodMonitor mongo")
        .noneMatch(name -> name.startsWith("NetworkPolicy"));
  }
}
