package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.ClusterPart;
import io.setkeeper.core.sharding.ClusterRequests;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The reader of a sharded cluster's StatefulSets and pods. It asks the API server each time. */
public final class ClusterLayouts {
  private ClusterLayouts() {}

  /** Reads the cluster of this name. If a list fails, all of it is unknown. */
  public static ClusterLayout read(KubernetesClient client, String namespace, String name) {
    NamespacedApi api = new NamespacedApi(client, namespace);
    try {
      List<ObjectNode> statefulSets = api.list(labelled(Kind.STATEFUL_SET, name));
      List<ObjectNode> pods = api.list(labelled(Kind.POD, name));
      List<ClusterPart> parts = new ArrayList<>();
      for (ObjectNode statefulSet : statefulSets) {
        part(api, new StatefulSetObject(statefulSet), pods).ifPresent(parts::add);
      }
      ClusterLayout layout = ClusterLayout.of(name, parts);
      return layout.parts(ClusterRole.CONFIG).stream()
          .findFirst()
          .map(config -> layout.with(ShardReport.failures(api, config.name())))
          .orElse(layout);
    } catch (ApiException e) {
      return ClusterLayout.unreadable(name, e.getMessage());
    }
  }

  /**
   * Watches the cluster's StatefulSets. Their status changes when a pod becomes ready.
   *
   * @return ends the watch
   */
  public static Runnable watch(
      KubernetesClient client, String namespace, String name, Runnable onChange) {
    NamespacedApi api = new NamespacedApi(client, namespace);
    Informer informer =
        new Informer(
            Kind.STATEFUL_SET,
            api,
            api.informer(labelled(Kind.STATEFUL_SET, name)),
            System::nanoTime,
            onChange);
    informer.start();
    return informer::close;
  }

  /** The pods of one part, with the addresses of their servers. */
  public static List<Pod> pods(StatefulSetObject part, List<JsonNode> pods) {
    return StateMapper.pods(
        pods.stream().map(ObjectNode.class::cast).toList(),
        SetScopes.of(part),
        _ -> Optional.empty());
  }

  private static Selection labelled(Kind kind, String cluster) {
    return new Selection(kind, Map.of(Labels.CLUSTER, cluster), _ -> true, false);
  }

  private static Optional<ClusterPart> part(
      NamespacedApi api, StatefulSetObject object, List<ObjectNode> labelled) throws ApiException {
    Map<String, Optional<ObjectNode>> files = new HashMap<>();
    PodTemplate template =
        object.template(name -> files.computeIfAbsent(name, _ -> configMap(api, name)));
    Optional<ClusterRole> role =
        template.role().or(() -> template.member().map(_ -> assumedRole(template)));
    if (role.isEmpty()
        || !(StateMapper.statefulSet(object.tree(), true) instanceof StatefulSetView.Known set)) {
      return Optional.empty();
    }
    SetScope scope = SetScopes.scope(object, template, api.namespace());
    List<Pod> pods = StateMapper.pods(labelled, scope, _ -> Optional.empty());
    if (pods.size() < set.replicas()) {
      // A pod gets the label only when it is replaced.
      pods =
          StateMapper.pods(
              api.list(Selection.pods(set.name(), object.selector())),
              scope,
              _ -> Optional.empty());
    }
    return Optional.of(
        new ClusterPart(
            role.get(),
            set,
            Json.uid(object.tree()),
            Json.text(object.tree(), "metadata", "resourceVersion"),
            ClusterRequests.of(Fields.strings(object.tree(), "metadata", "annotations")),
            IntStream.range(0, set.size())
                .mapToObj(i -> scope.host(set.name() + "-" + (set.firstOrdinal() + i)))
                .toList(),
            pods));
  }

  /**
   * The role may be in a config file, which a sidecar may not read. Each mongod is asked for it
   * before its set is added.
   */
  private static ClusterRole assumedRole(PodTemplate template) {
    return template.sidecars().stream()
            .flatMap(it -> it.variable(List.of("CONFIG_SVR", "MONGO_CONFIG_SVR")).stream())
            .anyMatch(it -> it.strip().matches("(?i)y|yes|true|1"))
        ? ClusterRole.CONFIG
        : ClusterRole.SHARD;
  }

  private static Optional<ObjectNode> configMap(NamespacedApi api, String name) {
    try {
      return api.get(Kind.CONFIG_MAP, name);
    } catch (ApiException e) {
      return Optional.empty();
    }
  }
}
