package io.setkeeper.engine.progress;

import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.sharding.ClusterPlanReason;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.List;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * The difference between the parts of a sharded cluster, and between their templates and pods.
 * Pure.
 *
 * @param config the config servers, which take each step first
 * @param pods all pods of the namespace
 */
public record ClusterChange(
    ShardedCluster cluster, ShardedCluster.Part config, List<JsonNode> pods) {
  /** The parts that want pods, in the order of an upgrade. */
  public List<ShardedCluster.Part> parts() {
    return cluster.parts().stream().filter(it -> it.set().replicas() > 0).toList();
  }

  /** The pod template of a part. It has {@code metadata} and {@code spec} like a pod. */
  public static JsonNode template(ShardedCluster.Part part) {
    return new StatefulSetObject(part.statefulSet()).templateTree();
  }

  /**
   * The progress of a change that goes through some parts, with a step for each.
   *
   * @param hasIt whether a pod, or a template, has the change
   */
  public OperationProgress through(
      OperationKind kind,
      StepReason what,
      List<ShardedCluster.Part> parts,
      Predicate<JsonNode> hasIt) {
    return OperationProgress.of(kind, what, parts.stream().map(it -> step(it, hasIt)).toList());
  }

  private OperationProgress.Step step(ShardedCluster.Part part, Predicate<JsonNode> hasIt) {
    boolean isDone = pods.stream().filter(it -> part.set().owns(Json.name(it))).allMatch(hasIt);
    OperationProgress.State begun =
        isDone ? OperationProgress.State.DONE : OperationProgress.State.CURRENT;
    return new OperationProgress.Step(
        ClusterPlanReason.IN_PART.with(part.name(), ProgressReason.REPLACE_PODS.with()),
        hasIt.test(template(part)) ? begun : OperationProgress.State.LEFT);
  }
}
