package io.setkeeper.status.risk;

import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.kubernetes.Zones;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The zones of the nodes, as far as the user may read them. Each node is read once. */
public final class NodeZones {
  private final Kube kube;
  private final Map<String, Optional<String>> known = new HashMap<>();
  private boolean isForbidden;

  public NodeZones(Kube kube) {
    this.kube = kube;
  }

  /**
   * The snapshot with a zone for each pod whose node has one. If the user may not read nodes, as
   * the CronJob may not, the zones are those with which the sidecars have tagged the members.
   */
  public Snapshot addTo(Snapshot snapshot) {
    return snapshot.withPods(
        snapshot.pods().stream()
            .map(this::addTo)
            .map(it -> isForbidden && it.zone().isEmpty() ? it.withZone(tagged(snapshot, it)) : it)
            .toList());
  }

  /** A tag from the member's annotation need not be a zone. */
  private static Optional<String> tagged(Snapshot snapshot, Pod pod) {
    if (!(snapshot.ownMongod() instanceof Mongod.InSet in)
        || !(snapshot.statefulSet() instanceof StatefulSetView.Known set)
        || set.annotations().member(pod.ordinal()).tags().containsKey(Member.ZONE_TAG)) {
      return Optional.empty();
    }
    return in.config().member(pod.host()).map(it -> it.tags().get(Member.ZONE_TAG));
  }

  Pod addTo(Pod pod) {
    return pod.withZone(
        pod.zone()
            .or(() ->
                pod.placement().node().flatMap(node -> known.computeIfAbsent(node, this::read))));
  }

  private Optional<String> read(String node) {
    Optional<Optional<ObjectNode>> answer =
        Kube.ifAllowed(() -> kube.find(Ref.to(Kind.NODE, "", node)));
    isForbidden |= answer.isEmpty();
    return answer.flatMap(it -> it).flatMap(Zones::of);
  }
}
