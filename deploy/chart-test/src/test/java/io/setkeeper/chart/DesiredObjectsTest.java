package io.setkeeper.chart;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.desired.DesiredObjects;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.manifests.text.TreeDiff;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The comparison of the chart's objects with those that its StatefulSets should have. */
class DesiredObjectsTest {
  private static final String COMMON =
      "auth.secret=db-auth backup.secret=db-backup mongod.image=mongo:8.0 maintenance.enabled=true ";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tls.secret=db-tls backup.restoreTestJob.enabled=true",
        "tls.clusterIssuer=vault users.app.secret=db-app maintenance.autoRebuild=true",
        "tls.secret=db-tls backup.snapshotClass=fast maintenance.autoSpread=true nodeSelector.pool=db",
        "tls.clusterIssuer=vault sharding.shards=2 backup.restoreTestJob.enabled=true"
      })
  void theChartHasTheSameObjects(String values) {
    Map<String, ObjectNode> chart = Chart.render("db", "1.34.0", (COMMON + values).split(" ", -1));
    Map<String, JsonNode> desired = desired(List.copyOf(chart.values()));
    chart.keySet().removeIf(it -> it.matches("(StatefulSet|Certificate) .*"));

    assertThat(chart.keySet()).containsExactlyInAnyOrderElementsOf(desired.keySet());
    assertThat(desired)
        .allSatisfy((name, object) ->
            assertThat(differences(requireNonNull(chart.get(name)), object)).as(name).isEmpty());
  }

  /**
   * Only the chart has the recipe's label on the governing Service, and marks for Argo CD. It gives
   * an init container the resources of the container that it prepares.
   */
  private static List<String> differences(ObjectNode ofChart, JsonNode desired) {
    ObjectNode metadata = Json.with(ofChart, "metadata");
    Json.with(metadata, "labels").remove("name");
    Json.with(metadata, "annotations").remove("argocd.argoproj.io/sync-options");
    metadata.removeIf(it -> it.isObject() && it.isEmpty());
    for (JsonNode object : List.of(ofChart, desired)) {
      object
          .findValues("initContainers")
          .forEach(all -> all.forEach(it -> it.asObject().remove("resources")));
    }
    return TreeDiff.between(JsonPointer.empty(), ofChart, desired).stream()
        .map(Object::toString)
        .toList();
  }

  private static Map<String, JsonNode> desired(List<ObjectNode> chart) {
    Bundle bundle = new Bundle(List.of(ParsedFile.ofLive("chart", chart)), "default");
    Map<String, JsonNode> desired = new TreeMap<>();
    bundle
        .setsAndRouters()
        .flatMap(it ->
            new DesiredObjects(it, bundle, ModernizeOptions.unchanged("default")).trees().stream())
        .forEach(it -> desired.put(Meta.kind(it) + " " + Json.name(it), it));
    return desired;
  }
}
