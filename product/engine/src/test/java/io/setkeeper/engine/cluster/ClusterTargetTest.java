package io.setkeeper.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.sharding.Conversion;
import io.setkeeper.core.sharding.ClusterAnnotations;
import io.setkeeper.engine.ClusterReason;
import io.setkeeper.manifests.json.Json;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class ClusterTargetTest {
  @Test
  void aSetIsNotChangedAloneFromTheFirstStepOfItsConversionOn() {
    ObjectNode set = Json.object();
    Json.with(set, "metadata").put("name", "db");
    assertThat(ClusterTarget.refusal(set, ClusterReason.ONLY_TOGETHER, "tls")).isEmpty();

    Json.with(set, "metadata", "annotations").put(Conversion.MARK, "2");
    assertThat(ClusterTarget.refusal(set, ClusterReason.ONLY_TOGETHER, "tls"))
        .contains(ClusterReason.CONVERTING.with("db"));

    Json.with(set, "metadata", "labels").put(ClusterAnnotations.LABEL, "db");
    assertThat(ClusterTarget.refusal(set, ClusterReason.ONLY_TOGETHER, "tls"))
        .contains(ClusterReason.ONLY_TOGETHER.with("db", "tls"));
    assertThat(ClusterTarget.halfConverted(set)).isEmpty();
  }
}
