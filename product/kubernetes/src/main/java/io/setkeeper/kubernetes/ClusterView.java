package io.setkeeper.kubernetes;

import io.setkeeper.core.state.Claim;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.SetRecord;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.kubernetes.exit.MongodEnd;
import java.util.List;
import java.util.Map;

/**
 * The Kubernetes part of a snapshot.
 *
 * @param statefulSet unknown if the StatefulSet or the pods can't be read, because then nothing is
 *     certain
 * @param ends the failures of the pods' mongods, by pod name
 * @param claims a {@link Claim#unlisted} if they can't be listed
 */
public record ClusterView(
    StatefulSetView statefulSet,
    List<Pod> pods,
    Map<String, MongodEnd> ends,
    List<Claim> claims,
    SetRecord record,
    LeaseView lease) {

  public ClusterView {
    pods = List.copyOf(pods);
    ends = Map.copyOf(ends);
    claims = List.copyOf(claims);
  }

  ClusterView with(LeaseView other) {
    return new ClusterView(statefulSet, pods, ends, claims, record, other);
  }
}
