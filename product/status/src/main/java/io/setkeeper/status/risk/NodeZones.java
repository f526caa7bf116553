package io.setkeeper.status.risk;

import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.kubernetes.Zones;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The zones of the nodes, as far as the user may read them. Each node is read once. */
public final class NodeZones {
  private final Kube kube;
  private final Map<String, Optional<String>> known = new HashMap<>();

  public NodeZones(Kube kube) {
    this.kube = kube;
  }

  /** The snapshot with a zone for each pod whose node has one. */
  public Snapshot addTo(Snapshot snapshot) {
    return snapshot.withPods(snapshot.pods().stream().map(this::addTo).toList());
  }

  Pod addTo(Pod pod) {
    return pod.withZone(
        pod.zone()
            .or(
                () ->
                    pod.placement()
                        .node()
                        .flatMap(node -> known.computeIfAbsent(node, this::read))));
  }

  private Optional<String> read(String node) {
    return kube.findIfAllowed(Kind.NODE, node).flatMap(Zones::of);
  }
}
