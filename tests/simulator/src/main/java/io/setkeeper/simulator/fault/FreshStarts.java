package io.setkeeper.simulator.fault;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mongod.Entry;
import io.setkeeper.simulator.mongod.Volume;
import io.setkeeper.simulator.trace.Trace;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the simulated operator does when nothing of the set's data is left: a new set in place of
 * the old one. The operator follows the advice of the sidecars, and checks the volumes themselves
 * first.
 */
record FreshStarts(SimulatedCluster cluster) {
  private static final Pattern PRINTED =
      Pattern.compile(Pattern.quote(Annotations.START_AFRESH) + "=(\\S+)");

  /**
   * @param reasons the latest reason of each sidecar, by pod; cleared once its advice was followed
   */
  void order(Map<String, String> reasons) {
    emptyConfigs(reasons);
    for (PodRun pod : cluster.nodes().pods()) {
      Optional<String> identity = printed(reasons.getOrDefault(pod.name(), ""));
      boolean known = cluster.statefulSet().annotations().startAfresh().equals(identity);
      if (identity.isPresent() && !known) {
        cluster.annotate(
            "fresh start ordered, in place of " + identity.get(),
            StatefulSetEdits.startAfresh(identity.get()));
      }
    }
    deleteEmptyPvcs();
  }

  /**
   * Empties the volumes that hold the set's config and none of its data. Their members wait for
   * each other for ever: each is empty, and wants to sync from another.
   */
  private void emptyConfigs(Map<String, String> reasons) {
    boolean isAdvised =
        reasons.values().stream().anyMatch(why -> why.contains("empty every volume of the set"));
    if (!isAdvised || cluster.nodes().volumes().stream().anyMatch(FreshStarts::holdsData)) {
      return;
    }
    cluster
        .trace()
        .add(cluster.timeline().now(), "cluster", Trace.Kind.ORDER, "every volume is emptied");
    cluster.wipeAll();
    reasons.clear();
  }

  private static boolean holdsData(Volume volume) {
    return volume.oplog() != Entry.NONE;
  }

  /**
   * Deletes the PVCs of pods that are not wanted, if no volume at all holds any data. Such PVCs
   * block an initiation, because no sidecar can know what their volumes hold. The operator can
   * check that.
   */
  private void deleteEmptyPvcs() {
    if (!cluster.nodes().volumes().stream().allMatch(Volume::isEmpty)) {
      return;
    }
    int replicas = cluster.statefulSet().replicas();
    for (Pvc pvc : List.copyOf(cluster.api().state().pvcs())) {
      if (cluster.nodes().pod(pvc.ordinal()).isEmpty() && pvc.ordinal() >= replicas) {
        cluster.nodes().deletePvc(pvc.ordinal());
      }
    }
  }

  private static Optional<String> printed(String reason) {
    Matcher matcher = PRINTED.matcher(reason);
    return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
  }
}
