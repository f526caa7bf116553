package io.setkeeper.operations.resize;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.sharding.ClusterAnnotations;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.OperationReason;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResizePlanTest {
  @ParameterizedTest
  @CsvSource({"--configsvr, sharding.configServers.storage", "--shardsvr, storage"})
  void theAdviceNamesTheChartsValuesForThePart(String role, String section) {
    ObservedSet set = AnySet.ofVoters(1);
    Json.with(set.statefulSet(), "metadata", "labels").put(ClusterAnnotations.LABEL, "shop");
    Json.with(set.statefulSet(), "metadata", "annotations")
        .put("meta.helm.sh/release-name", "shop");
    Json.with(set.statefulSet(), "spec", "template", "spec")
        .putArray("containers")
        .addObject()
        .putArray("command")
        .add("mongod")
        .add("--replSet=db")
        .add(role);
    WantedVolume wanted =
        new WantedVolume("data", Quantity.parse("200Gi").orElseThrow(), Optional.empty());

    assertThat(ResizePlan.summary(AnySet.volumes(set, wanted)))
        .contains(
            OperationReason.UPDATE_FIXED_VALUES.with(
                "shop", VolumeReason.SIZE_VALUE.with(wanted.size(), section)));
  }
}
