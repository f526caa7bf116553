package io.setkeeper.operations.unfinished;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.engine.progress.ClusterChange;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.operations.security.rotate.ClusterRotationProgress;
import io.setkeeper.operations.upgrade.ClusterUpgradeProgress;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.status.ClusterStatus;
import io.setkeeper.status.ClusterStatusReader;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The upgrade and the rotations that are in progress on a sharded cluster. It reads no Secret. */
public final class UnfinishedClusterOperations {
  private UnfinishedClusterOperations() {}

  /** Reads the pods, and takes the versions from what the reader has just read. */
  public static List<OperationProgress> read(
      Kube kube, ClusterStatusReader reader, ClusterStatus status) {
    Optional<Compatibility> versions =
        status
            .config()
            .map(it -> reader.reader(it.set()).snapshot().ownMongod())
            .flatMap(it -> it instanceof Mongod.InSet in ? in.compatibility() : Optional.empty());
    return of(status.cluster(), kube.list(Kind.POD, status.cluster().namespace()), versions);
  }

  /**
   * The operations that the StatefulSets and the pods show. Pure.
   *
   * @param pods all pods of the namespace
   * @param versions those of the config servers; empty if they are not known
   */
  public static List<OperationProgress> of(
      ShardedCluster cluster, List<JsonNode> pods, Optional<Compatibility> versions) {
    return cluster.parts(ClusterRole.CONFIG).stream()
        .limit(1)
        .map(config -> new ClusterChange(cluster, config, pods))
        .flatMap(
            change ->
                Stream.concat(
                    ClusterUpgradeProgress.of(change, versions).stream(),
                    ClusterRotationProgress.of(change).stream()))
        .toList();
  }
}
