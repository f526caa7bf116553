package io.setkeeper.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The test of the pods that the chart makes. */
class PodsTest {
  static List<Named<Map<String, ObjectNode>>> everything() {
    List<Named<Map<String, ObjectNode>>> all = new ArrayList<>();
    for (String version : List.of("1.20.0", "1.31.0", "1.34.0")) {
      all.add(Named.of("the chart on " + version, Chart.render("mongo", version)));
      all.add(
          Named.of(
              "the chart with a login and TLS on " + version,
              Chart.render("mongo", version, "auth.secret=users", "tls.secret=certificates")));
      all.add(
          Named.of(
              "the chart with backups on " + version,
              Chart.render(
                  "mongo", version, "backup.secret=backups", "backup.workVolume.size=1Gi")));
    }
    return all;
  }

  @ParameterizedTest
  @MethodSource("everything")
  void oneBudgetSelectsThemAndNoOtherPod(Map<String, ObjectNode> objects) {
    assertOneBudgetSelectsThePods(objects);
  }

  static void assertOneBudgetSelectsThePods(Map<String, ObjectNode> objects) {
    JsonNode set = objects.getOrDefault("StatefulSet mongo", Documents.empty());
    assertThat(objects.values())
        .filteredOn(object -> object.path("kind").asString().equals("PodDisruptionBudget"))
        .singleElement()
        .extracting(budget -> budget.at("/spec/selector/matchLabels"))
        .isEqualTo(set.at("/spec/template/metadata/labels"))
        .matches(labels -> !labels.isEmpty(), "an empty selector selects every pod");
  }
}
