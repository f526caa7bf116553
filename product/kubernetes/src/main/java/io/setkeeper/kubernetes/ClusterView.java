package io.setkeeper.kubernetes;

import io.setkeeper.core.state.AddressPattern;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.kubernetes.exit.MongodTermination;
import io.setkeeper.manifests.model.StatefulSetObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The Kubernetes part of a snapshot.
 *
 * @param statefulSet unknown if the StatefulSet or the pods can't be read, because then nothing is
 *     certain
 * @param ends the failures of the pods' mongods, by pod name
 * @param pvcs a {@link Pvc#unlisted} if they can't be listed
 * @param users the sidecars' reports by pod name. A cache leaves them out: only commands read them
 */
public record ClusterView(
    StatefulSetView statefulSet,
    List<Pod> pods,
    Map<String, MongodTermination> ends,
    List<Pvc> pvcs,
    PersistedState record,
    LeaseView lease,
    Map<String, UserReport> users) {

  public ClusterView {
    pods = named(pods, statefulSet);
    ends = Map.copyOf(ends);
    pvcs = List.copyOf(pvcs);
    users = Map.copyOf(users);
  }

  /**
   * The view of objects that were read already. The PVCs and the Lease are unknown in it.
   *
   * @param state the state ConfigMap; empty if it is missing, or can't be read
   */
  public static ClusterView of(
      JsonNode statefulSet, List<JsonNode> pods, Optional<ObjectNode> state) {
    List<ObjectNode> objects = pods.stream().map(ObjectNode.class::cast).toList();
    String why = "it was not read";
    return new ClusterView(
        StateMapper.statefulSet(statefulSet, true),
        ClusterLayouts.pods(new StatefulSetObject(statefulSet), pods),
        Containers.ends(objects),
        List.of(Pvc.unlisted(why)),
        state.map(StateConfigMaps::read).orElseGet(() -> new PersistedState.Unknown(why)),
        new LeaseView.Unknown(why),
        UserReport.ofPods(objects));
  }

  /** The pods' routable names must come from the same view of the StatefulSet as all else. */
  private static List<Pod> named(List<Pod> pods, StatefulSetView statefulSet) {
    Optional<AddressPattern> names =
        statefulSet instanceof StatefulSetView.Known set
            ? set.annotations().memberNames()
            : Optional.empty();
    return names
        .map(it -> pods.stream().map(pod -> pod.namedBy(it)).toList())
        .orElseGet(() -> List.copyOf(pods));
  }

  ClusterView with(LeaseView other) {
    return new ClusterView(statefulSet, pods, ends, pvcs, record, other, users);
  }
}
