package io.setkeeper.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.engine.StatefulSetPatches.HelmFields;
import io.setkeeper.manifests.json.Json;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class HelmFieldsTest {
  private static final String SET =
      """
      {"metadata": {"resourceVersion": "7", "annotations": {"chart.setkeeper.io/applied-values": "{}"},
        "managedFields": [
          {"manager": "helm", "operation": "Apply", "fieldsV1": {"f:spec": {"f:selector": {}}}},
          {"manager": "setkeeper", "operation": "Update", "fieldsV1": {"f:metadata": {}, "f:spec": {"f:template": {}}}}]}}
      """;

  @Test
  void setkeeperGivesUpThePodTemplateAndKeepsItsAnnotations() {
    JsonNode patch = HelmFields.patch(Json.parse(SET)).orElseThrow();

    assertThat(patch.findValues("fieldsV1"))
        .extracting(JsonNode::toString)
        .containsExactly("{\"f:spec\":{\"f:selector\":{}}}", "{\"f:metadata\":{}}");
    assertThat(Json.text(patch, "metadata", "resourceVersion")).isEqualTo("7");
    assertThat(HelmFields.patch(patch)).isEmpty();
  }

  @Test
  void onlyAChartThatChecksItsValuesGetsTheFieldsAndOnlyHelm4NeedsThem() {
    assertThat(HelmFields.areReturned(Json.parse(SET))).isTrue();
    assertThat(HelmFields.areReturned(Json.parse(SET.replace("applied-values", "x")))).isFalse();
    assertThat(HelmFields.areReturned(Json.parse(SET.replace("Apply", "Update")))).isFalse();
  }
}
