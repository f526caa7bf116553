package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The checkpoint of the backup process, on the set's Lease, which outlasts all pods. */
public record CheckpointStore(KubernetesClient client, SetScope scope) {
  /**
   * Stores a checkpoint, unless the text is empty.
   *
   * @return the stored one; empty if the API server has failed
   */
  public Optional<String> exchange(String text) {
    NamespacedApi api = new NamespacedApi(client, scope.namespace());
    try {
      Optional<ObjectNode> found = api.get(Kind.LEASE, scope.recordName());
      ObjectNode lease =
          found.orElseGet(
              () ->
                  Meta.create(
                      Kind.LEASE.apiVersion(),
                      Kind.LEASE.kind(),
                      api.namespace(),
                      scope.recordName()));
      if (!text.isEmpty()) {
        Json.with(lease, "spec");
        Json.with(lease, "metadata", "annotations").put(Annotations.BACKUP_CHECKPOINT, text);
        var _ = found.isPresent() ? api.replace(Kind.LEASE, lease) : api.create(Kind.LEASE, lease);
      }
      return Optional.of(Meta.annotation(lease, Annotations.BACKUP_CHECKPOINT));
    } catch (ApiException repeatedByTheCaller) {
      return Optional.empty();
    }
  }
}
