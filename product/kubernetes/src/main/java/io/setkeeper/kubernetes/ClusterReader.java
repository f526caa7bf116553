package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** A reader of a replica set's objects. It asks the API server each time. */
public final class ClusterReader {
  private final NamespacedApi api;
  private final SetScope scope;
  private final Zones zones;

  public ClusterReader(KubernetesClient client, SetScope scope) {
    this.api = new NamespacedApi(client, scope.namespace());
    this.scope = scope;
    this.zones = new Zones(api);
  }

  /**
   * A reader for a command, which reads no node. Its user may have that right while the sidecars
   * don't. It would then wait for ever for zone tags that no sidecar sets.
   */
  public static ClusterReader withoutNodes(KubernetesClient client, SetScope scope) {
    ClusterReader reader = new ClusterReader(client, scope);
    reader.zones.stopAsking();
    return reader;
  }

  /**
   * Reads everything as the API server has it now. This takes five requests, one for each further
   * page of a list, and one for each node that is not known yet.
   */
  public ClusterView read() {
    zones.retry();
    try {
      Optional<ObjectNode> statefulSet = api.get(Kind.STATEFUL_SET, scope.statefulSet());
      List<ObjectNode> pods = api.list(scope.pods());
      return new ClusterView(
          StateMapper.statefulSet(statefulSet, true),
          StateMapper.pods(pods, scope, zones::of),
          Containers.ends(pods),
          statefulSet.map(StatefulSetObject::new).map(this::pvcs).orElse(List.of()),
          record(),
          lease(),
          UserReport.ofPods(pods));
    } catch (ApiException e) {
      return unknown(e.getMessage());
    }
  }

  /**
   * Reads only the StatefulSet. This does not count as a fresh view, because nothing else is read.
   */
  StatefulSetView statefulSet() {
    try {
      return StateMapper.statefulSet(api.get(Kind.STATEFUL_SET, scope.statefulSet()), false);
    } catch (ApiException e) {
      return new StatefulSetView.Unknown(e.getMessage());
    }
  }

  Zones zones() {
    return zones;
  }

  /** Only an initiation needs the PVCs. If they can't be listed, everything else still works. */
  private List<Pvc> pvcs(StatefulSetObject statefulSet) {
    try {
      return StateMapper.pvcs(api.list(Selection.pvcs(statefulSet)), statefulSet);
    } catch (ApiException e) {
      return List.of(Pvc.unlisted(e.getMessage()));
    }
  }

  private PersistedState record() {
    try {
      return api.get(Kind.CONFIG_MAP, scope.recordName())
          .map(StateConfigMaps::read)
          .orElseGet(PersistedState.None::new);
    } catch (ApiException e) {
      return new PersistedState.Unknown(e.getMessage());
    }
  }

  private LeaseView lease() {
    try {
      return Leases.read(api.get(Kind.LEASE, scope.recordName()));
    } catch (ApiException e) {
      return new LeaseView.Unknown(e.getMessage());
    }
  }

  static ClusterView unknown(String why) {
    return new ClusterView(
        new StatefulSetView.Unknown(why),
        List.of(),
        Map.of(),
        List.of(),
        new PersistedState.Unknown(why),
        new LeaseView.Unknown(why),
        Map.of());
  }
}
