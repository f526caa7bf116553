package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.model.ApiException;
import java.util.Optional;

/** The checkpoint of the backup process, on the set's Lease, which outlasts all pods. */
public record CheckpointStore(KubernetesClient client, SetScope scope) {
  /**
   * Stores a checkpoint, unless the text is empty.
   *
   * @return the stored one; empty if the API server has failed
   */
  public Optional<String> exchange(String text) {
    try {
      return Optional.of(
          Leases.annotate(
              client, scope, Annotations.BACKUP_CHECKPOINT, text, _ -> !text.isEmpty()));
    } catch (ApiException repeatedByTheCaller) {
      return Optional.empty();
    }
  }
}
