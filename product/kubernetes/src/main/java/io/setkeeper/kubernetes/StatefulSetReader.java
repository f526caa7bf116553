package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.manifests.backup.KeptStatefulSet;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.sharding.PartNames;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.users.DeclarationSecrets;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The reader of a StatefulSet for the repository of its backups. */
public record StatefulSetReader(KubernetesClient client, SetScope scope) {

  /** Reads it as JSON; empty if it can't be read, or is not worth keeping now. */
  public Optional<String> read() {
    try {
      return new NamespacedApi(client, scope.namespace())
          .get(Kind.STATEFUL_SET, scope.statefulSet())
          .flatMap(KeptStatefulSet::of)
          .map(ObjectNode::toString);
    } catch (ApiException reportedByTheControlLoop) {
      return Optional.empty();
    }
  }

  /**
   * Reads the objects that a restore can't derive from the StatefulSet, as a JSON array: the
   * Secrets of users and roles without their passwords, and for config servers also the routers.
   * Objects that the sidecar may not read are omitted.
   *
   * @return empty if the API server is unavailable
   */
  public Optional<String> readRelated() {
    NamespacedApi api = new NamespacedApi(client, scope.namespace());
    ArrayNode related = Json.array();
    try {
      JsonNode own = api.get(Kind.STATEFUL_SET, scope.statefulSet()).orElseGet(Json::object);
      UserAnnotations declared = UserAnnotations.of(Fields.strings(own, "metadata", "annotations"));
      for (Principal.Kind kind : Principal.Kind.values()) {
        for (String name : declared.secrets(kind)) {
          getIfAllowed(api, Kind.SECRET, name)
              .flatMap(it -> DeclarationSecrets.withoutPassword(kind, it))
              .ifPresent(related::add);
        }
      }
      Optional<String> cluster = new StatefulSetObject(own).cluster();
      if (cluster.isPresent()
          && PodTemplate.of(own).role().equals(Optional.of(ClusterRole.CONFIG))) {
        getIfAllowed(api, Kind.STATEFUL_SET, new PartNames(cluster.get()).router())
            .flatMap(KeptStatefulSet::of)
            .ifPresent(related::add);
      }
      return Optional.of(related.toString());
    } catch (ApiException reportedByTheControlLoop) {
      return Optional.empty();
    }
  }

  private static Optional<ObjectNode> getIfAllowed(NamespacedApi api, Kind kind, String name)
      throws ApiException {
    try {
      return api.get(kind, name);
    } catch (ApiException e) {
      if (e.isForbidden()) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
