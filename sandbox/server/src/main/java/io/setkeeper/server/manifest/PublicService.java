package io.setkeeper.server.manifest;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * A Service that clients outside of the cluster can reach, of type NodePort or LoadBalancer. In the
 * sandbox it is an ordinary one, and only pods can use it.
 */
final class PublicService {
  private static final List<String> TYPES = List.of("NodePort", "LoadBalancer");
  private static final List<String> FIELDS =
      List.of(
          "type",
          "externalTrafficPolicy",
          "healthCheckNodePort",
          "allocateLoadBalancerNodePorts",
          "loadBalancerIP",
          "loadBalancerClass",
          "loadBalancerSourceRanges");

  private PublicService() {}

  /** Changes the type of such a Service, and says so. Any other object stays as it is. */
  static Optional<String> makeOrdinary(ObjectNode object) {
    String type = Json.text(object, "spec", "type");
    if (!Json.text(object, "kind").equals("Service") || !TYPES.contains(type)) {
      return Optional.empty();
    }
    Json.with(object, "spec").remove(FIELDS);
    Fields.objects(object, "spec", "ports").forEach(port -> port.remove("nodePort"));
    return Optional.of(
        "Service %s has the type ClusterIP in the sandbox, not %s: to connect, use setkeeper uri"
            .formatted(Json.name(object), type));
  }
}
