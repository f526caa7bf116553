package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.ConfigMaps;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The reader of the pods that run the members of a set, or all servers of its sharded cluster. */
public record ServerPods(KubernetesClient client, SetScope scope) {
  /**
   * The servers' addresses, by pod; an empty map if the pods can't be listed. A pod without a node
   * is omitted, because it has no files yet. One that is starting has no address.
   */
  public Map<String, Optional<HostPort>> addresses(JsonNode statefulSet) {
    Selection selection =
        new StatefulSetObject(statefulSet)
            .cluster()
            .map(it -> new Selection(Kind.POD, Map.of(Labels.CLUSTER, it), _ -> true, false))
            .orElseGet(scope::pods);
    try {
      Map<String, Optional<HostPort>> addresses = new TreeMap<>();
      for (ObjectNode tree : new NamespacedApi(client, scope.namespace()).list(selection)) {
        PodObject pod = new PodObject(tree);
        if (pod.statefulSet().isPresent() && pod.node().isPresent() && !pod.hasEnded()) {
          pod.template(ConfigMaps.NONE)
              .server()
              .map(server -> server.has("--port") ? server.port() : scope.port())
              .ifPresent(
                  port -> addresses.put(pod.name(), pod.ip().map(ip -> new HostPort(ip, port))));
        }
      }
      return Collections.unmodifiableMap(addresses);
    } catch (ApiException e) {
      return Map.of();
    }
  }
}
