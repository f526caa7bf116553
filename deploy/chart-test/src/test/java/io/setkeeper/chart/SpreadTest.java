package io.setkeeper.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The test of how the chart spreads the members over nodes and zones. */
class SpreadTest {
  private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
  private static final String NODE = "kubernetes.io/hostname";
  private static final String ZONE = "topology.kubernetes.io/zone";

  private static JsonNode pod(String kubernetes, String... values) {
    return Documents.pod(Chart.render("mongo", kubernetes, values));
  }

  private static List<String> requiredKeys(JsonNode pod) {
    return pod.at("/affinity/podAntiAffinity/" + REQUIRED).findValuesAsString("topologyKey");
  }

  @Test
  void requiredSpreadingNeedsThreeZones() {
    JsonNode pod = pod("1.28.0", "zones.spread=required");

    assertThat(pod.at("/topologySpreadConstraints/0/minDomains")).hasToString("3");
    assertThat(requiredKeys(pod)).containsExactly(NODE);
  }

  @Test
  void withoutMinDomainsEachOfThreeMembersNeedsAZoneOfItsOwn() {
    JsonNode pod = pod("1.27.16", "zones.spread=required");

    assertThat(pod.toString()).doesNotContain("minDomains");
    assertThat(requiredKeys(pod)).containsExactly(NODE, ZONE);
  }

  @Test
  void withoutMinDomainsFiveMembersStillFitIntoThreeZones() {
    assertThat(requiredKeys(pod("1.27.16", "zones.spread=required", "replicas=5")))
        .containsExactly(NODE);
  }

  @ParameterizedTest
  @CsvSource({"preferred, 2", "required, 2", "none, 1"})
  void anAntiAffinityOfOnesOwnIsKept(String spread, int terms) {
    JsonNode pod =
        pod(
            "1.34.0",
            "zones.spread=" + spread,
            "affinity.podAntiAffinity." + REQUIRED + "[0].topologyKey=rack");

    assertThat(requiredKeys(pod)).startsWith("rack");
    assertThat(pod.path("affinity").findValuesAsString("topologyKey")).hasSize(terms);
  }
}
