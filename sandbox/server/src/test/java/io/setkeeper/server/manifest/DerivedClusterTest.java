package io.setkeeper.server.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.authoring.create.GrowingCluster;
import io.setkeeper.authoring.files.SourceFile;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A second {@code up --shards} on a cluster of two shards. */
class DerivedClusterTest {
  private static final String SET =
      """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        serviceName: db
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            containers:
              - {name: mongo, image: "mongo:8.0", args: [--replSet, rs0]}
              - name: keeper
                image: setkeeper/keeper
                env: [{name: MONGO_SIDECAR_POD_LABELS, value: app=db}]
      """;

  private final DerivedCluster derived =
      new DerivedCluster(
          SetManifest.only(
              Manifests.of(List.of(SourceFile.made("f.yaml", SET)), _ -> true, _ -> {}),
              "--shards"));
  private final ShardedCluster cluster = clusterIn(derived.created(2, 1));

  private static ShardedCluster clusterIn(List<Manifest> all) {
    return ShardedCluster.among(
            SetManifest.withRouters(all).stream().map(it -> it.manifest().object()).toList(),
            it -> new StatefulSetObject(it).template(ConfigMaps.NONE))
        .getFirst();
  }

  private List<ShardedCluster.Part> resumed(int shards, String... left) {
    return clusterIn(
            derived.resumed(
                new GrowingCluster(cluster, (_, _) -> Optional.empty(), List.of(), List.of(left)),
                shards))
        .stayingShards();
  }

  @Test
  void aNumberWhosePvcsOrStateConfigMapAreLeftIsSkipped() {
    assertThat(resumed(4, "data-db-shard-2-0", "db-shard-4-setkeeper"))
        .map(ShardedCluster.Part::name)
        .containsExactly("db-shard-0", "db-shard-1", "db-shard-3", "db-shard-5");
  }

  @Test
  void aLowerNumberRemovesNoShard() {
    assertThat(resumed(1)).hasSize(2);
  }

  @Test
  void aDrainedShardIsNeitherCountedNorCopied() {
    JsonNode drained = cluster.part("db-shard-1").orElseThrow().statefulSet();
    drained.withObject("/metadata/annotations").put(Annotations.DRAIN, "true");
    drained.withObject("/spec/template/spec/containers/0").put("image", "mongo:7.0");

    List<ShardedCluster.Part> shards = resumed(2);

    assertThat(shards).map(ShardedCluster.Part::name).containsExactly("db-shard-0", "db-shard-2");
    assertThat(shards.getLast().statefulSet().findValuesAsString("image")).contains("mongo:8.0");
  }
}
