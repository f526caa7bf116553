package io.setkeeper.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.json.Json;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class OperationTargetTest {
  @Test
  void aSetIsNotChangedAloneFromTheFirstStepOfItsConversionOn() {
    ObjectNode set = Json.object();
    Json.with(set, "metadata").put("name", "db");
    assertThat(OperationTarget.refusal(set, "tls")).isEmpty();

    Json.with(set, "metadata", "annotations").put(Annotations.CONVERSION, "2");
    assertThat(OperationTarget.refusal(set, "tls")).contains(ClusterReason.CONVERTING.with("db"));

    Json.with(set, "metadata", "labels").put(Labels.CLUSTER, "db");
    assertThat(OperationTarget.refusal(set, "tls"))
        .contains(ClusterReason.ONLY_TOGETHER.with("db", "tls"));
    assertThat(OperationTarget.halfConverted(set)).isEmpty();
  }
}
