package io.setkeeper.keeper.hook;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.sharding.ShardState;
import io.setkeeper.kubernetes.ClusterObjects;
import io.setkeeper.kubernetes.StatefulSetAndPods;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.StatefulSetObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The reasons against a {@code helm rollback} of a sharded cluster. Pure.
 *
 * <p>Helm deletes the StatefulSets that the revision lacks. A shard may get data as soon as it
 * runs, so it may go only after the coordinator has removed it. Each set that stays must pass its
 * {@link RollbackCheck}. Routers have no data, so their number may change.
 *
 * @param revisions by the name of their StatefulSet; not empty
 */
record ClusterRollbackCheck(ClusterObjects cluster, Map<String, Revision> revisions) {
  /** The name of the Helm release. */
  String release() {
    return revisions.values().iterator().next().release();
  }

  /** A sentence for each reason; empty if the rollback may continue. */
  List<String> objections() {
    List<String> objections = new ArrayList<>();
    Map<String, Revision> missing = new TreeMap<>(revisions);
    for (StatefulSetAndPods part : cluster.parts()) {
      String name = part.statefulSet().name();
      Revision revision = missing.remove(name);
      (revision == null ? ofDeleted(part.statefulSet()) : ofKept(part, revision))
          .forEach(it -> objections.add(name + ": " + it));
    }
    missing.forEach((name, revision) -> {
      if (revision.is(ClusterRole.SHARD) && !revision.drains()) {
        objections.add(name + ": It would bring back a shard that was deleted.");
      }
    });
    return objections;
  }

  private List<String> ofDeleted(StatefulSetObject shard) {
    boolean isHelms = Meta.annotation(shard.tree(), WellKnownKeys.HELM_RELEASE).equals(release());
    return isHelms && cluster.state(shard) != ShardState.REMOVED
        ? List.of("It would delete a shard that is not drained and removed.")
        : List.of();
  }

  private static List<String> ofKept(StatefulSetAndPods part, Revision revision) {
    if (revision.is(ClusterRole.ROUTER)) {
      return List.of();
    }
    StatefulSetObject set = part.statefulSet();
    List<String> objections = new ArrayList<>(new RollbackCheck(part, revision).objections());
    boolean drains = Meta.annotation(set.tree(), Annotations.DRAIN).equals("true");
    if (revision.drains() && !drains) {
      objections.add("It would drain the shard.");
    }
    // Helm leaves an annotation alone that it never had.
    if (drains && !revision.drains() && AppliedValues.of(set).drains()) {
      objections.add("It can't undo the drain.");
    }
    String hold = Meta.annotation(set.tree(), Annotations.CLUSTER_HOLD);
    if (!hold.isEmpty()) {
      objections.add(
          "It could restart pods in the wrong order for the operation in progress (%s)."
              .formatted(hold));
    }
    return List.copyOf(objections);
  }
}
