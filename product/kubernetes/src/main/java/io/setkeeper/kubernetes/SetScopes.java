package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SidecarContract;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A reader of a replica set's scope from the API server. */
public final class SetScopes {
  private static final String DEFAULT_DOMAIN = "cluster.local";

  private SetScopes() {}

  /**
   * The scope of a StatefulSet, as seen from outside its pods. It follows the environment of the
   * sidecar in the pod template. Without these variables, members are named by the StatefulSet's
   * own governing Service, on mongod's port. Empty if there is no such StatefulSet.
   *
   * @throws IllegalStateException if the API server refuses the request or does not answer; the
   *     message has the reason
   */
  public static Optional<SetScope> of(
      KubernetesClient client, String namespace, String statefulSet) {
    return read(client, namespace, statefulSet).map(object -> scope(object, namespace));
  }

  /** The scope of a StatefulSet that was read already. */
  public static SetScope of(StatefulSetObject statefulSet) {
    return scope(statefulSet, Json.namespace(statefulSet.tree()));
  }

  static Optional<StatefulSetObject> read(
      KubernetesClient client, String namespace, String statefulSet) {
    try {
      return new NamespacedApi(client, namespace)
          .get(Kind.STATEFUL_SET, statefulSet)
          .map(StatefulSetObject::new);
    } catch (ApiException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  static SetScope scope(StatefulSetObject statefulSet, String namespace) {
    return scope(statefulSet, statefulSet.template(ConfigMaps.NONE), namespace);
  }

  static SetScope scope(StatefulSetObject statefulSet, PodTemplate template, String namespace) {
    String name = statefulSet.name();
    return new SetScope(
        namespace,
        name,
        Map.of(),
        variable(template, SidecarContract.SERVICE)
            .orElse(statefulSet.service().isEmpty() ? name : statefulSet.service()),
        variable(template, List.of("KUBERNETES_CLUSTER_DOMAIN")).orElse(DEFAULT_DOMAIN),
        variable(template, List.of("MONGO_PORT"))
            .filter(port -> port.matches("[1-9][0-9]{0,4}"))
            .map(Integer::parseInt)
            .filter(port -> port <= 65_535)
            .or(() -> template.server().map(MongodSpec::port))
            .orElse(HostPort.DEFAULT_PORT));
  }

  /**
   * The value of an environment variable in the pod template, under one of these names, if it is
   * literal.
   */
  private static Optional<String> variable(PodTemplate template, List<String> names) {
    return template.allContainers().stream()
        .flatMap(container -> container.variable(names).stream())
        .map(String::strip)
        .filter(value -> !value.isEmpty())
        .findFirst();
  }
}
