package io.setkeeper.operations.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class ShardedOperationInventoryTest {
  private final ObjectNode config = part("config", "mongod --replSet c --configsvr");
  private final ObjectNode shard = part("shard", "mongod --replSet s --shardsvr");
  private final ObjectNode router = part("router", "mongos --configdb c/config-0:27017");

  private static ObjectNode part(String name, String command) {
    return Json.parse(
        """
        {"metadata": {"name": "%s", "namespace": "db", "labels": {"setkeeper.io/cluster": "shop"},
                      "creationTimestamp": "2026-01-01T00:00:00Z"},
         "spec": {"template": {"spec": {"containers": [
           {"name": "mongo", "image": "mongo:8.0", "command": ["%s"]}]}}}}
        """
            .formatted(name, command.replace(" ", "\", \"")));
  }

  private static void mark(ObjectNode part, String secret, String mark) {
    Json.with(part, "spec", "template", "metadata", "annotations")
        .put("rotate.setkeeper.io/" + secret, mark);
  }

  /** Each operation as the states of its steps, and its command. */
  private List<String> inProgress() {
    ShardedCluster cluster =
        ShardedCluster.among(
                List.of(config, shard, router),
                it -> new StatefulSetObject(it).template(ConfigMaps.NONE))
            .getFirst();
    return OperationInventory.of(cluster, List.of(), Optional.empty()).stream()
        .map(it ->
            it.steps().stream().map(OperationProgress.Step::state).toList()
                + it.command()
                    .map(next -> " " + next.facts().get("verb") + next.facts().get("flags"))
                    .orElse(""))
        .toList();
  }

  @Test
  void anUpgradeIsContinuedByTheCommandInItsHold() {
    Json.with(config, "metadata", "annotations")
        .put(Annotations.CLUSTER_HOLD, "upgrade --to 8.3 --finish");
    ((ObjectNode) config.at("/spec/template/spec/containers/0")).put("image", "mongo:8.3");

    assertThat(inProgress()).containsExactly("[DONE, LEFT, LEFT] upgrade --to 8.3 --finish");
  }

  @Test
  void aStoredHoldWithTheFormerNameOfAnOptionIsContinuedWithThePresentOne() {
    Json.with(config, "metadata", "annotations")
        .put(Annotations.CLUSTER_HOLD, "upgrade --to 8.3 --image ours:8.3");

    assertThat(inProgress())
        .containsExactly("[LEFT, LEFT, LEFT] upgrade --to 8.3 --mongodb-image ours:8.3");
  }

  @Test
  void aKeyRotationLastsUntilTheRoutersHaveDroppedTheFormerKey() {
    mark(config, "key-file", "b");
    mark(shard, "key-file", "b");
    mark(router, "key-file", "b-and-former");

    assertThat(inProgress()).containsExactly("[DONE, DONE, LEFT] rotate key-file");
  }

  @Test
  void aPasswordRotationLeavesTheRoutersOut() {
    mark(config, "password", "2026-02-01T00:00:00Z");

    assertThat(inProgress()).containsExactly("[DONE, LEFT] rotate password");
  }

  @Test
  void aShardThatCameAfterTheRotationsIsNotBehind() {
    mark(config, "password", "2026-02-01T00:00:00Z");
    mark(config, "key-file", "b");
    mark(config, "certificates", "ca.1");
    mark(router, "certificates", "ca.2");
    Json.with(shard, "metadata").put("creationTimestamp", "2026-03-01T00:00:00Z");

    assertThat(inProgress()).isEmpty();
  }

  @Test
  void anUpgradeHasNoStepForARemovedShard() {
    Json.with(config, "metadata", "annotations").put(Annotations.CLUSTER_HOLD, "upgrade --to 8.3");
    Json.with(shard, "metadata", "annotations").put(Annotations.DRAIN, "true");

    assertThat(inProgress()).containsExactly("[LEFT, LEFT] upgrade --to 8.3");
  }
}
