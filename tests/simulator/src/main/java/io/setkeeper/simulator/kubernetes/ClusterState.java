package io.setkeeper.simulator.kubernetes;

import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.core.state.StatefulSetView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The objects of one set in the API server, at one moment. */
public record ClusterState(
    StatefulSetView.Known statefulSet,
    List<Pod> pods,
    List<Pvc> pvcs,
    PersistedState record,
    LeaseView lease) {

  public ClusterState {
    pods = List.copyOf(pods);
    pvcs = List.copyOf(pvcs);
  }

  public Optional<Pod> pod(String name) {
    for (Pod pod : pods) {
      if (pod.name().equals(name)) {
        return Optional.of(pod);
      }
    }
    return Optional.empty();
  }

  ClusterState with(StatefulSetView.Known changed) {
    return new ClusterState(changed, pods, pvcs, record, lease);
  }

  ClusterState with(PersistedState changed) {
    return new ClusterState(statefulSet, pods, pvcs, changed, lease);
  }

  ClusterState with(LeaseView changed) {
    return new ClusterState(statefulSet, pods, pvcs, record, changed);
  }

  ClusterState withPvcs(List<Pvc> changed) {
    return new ClusterState(statefulSet, pods, changed, record, lease);
  }

  /** Returns the state with this pod added, or replaced if there is one of the same name. */
  ClusterState with(Pod changed) {
    List<Pod> all = new ArrayList<>(pods);
    all.removeIf(p -> p.name().equals(changed.name()));
    all.add(changed);
    all.sort(Comparator.comparingInt(Pod::ordinal));
    return new ClusterState(statefulSet, all, pvcs, record, lease);
  }

  ClusterState withoutPod(String name) {
    return new ClusterState(
        statefulSet,
        pods.stream().filter(p -> !p.name().equals(name)).toList(),
        pvcs,
        record,
        lease);
  }
}
