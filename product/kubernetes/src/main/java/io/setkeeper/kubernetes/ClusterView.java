package io.setkeeper.kubernetes;

import io.setkeeper.core.state.AddressPattern;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.kubernetes.exit.MongodTermination;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
