package io.setkeeper.status.backup;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The reader of whether a cloud identity opens a set's repository. A watch asks every second, so
 * the Secrets are read at most once a minute.
 */
public final class IdentityReader {
  private static final Duration VALID = Duration.ofMinutes(1);

  private final Kube kube;
  private Instant expires = Instant.MIN;
  private boolean isUsed;

  public IdentityReader(Kube kube) {
    this.kube = kube;
  }

  /** See {@link BackupVariables#useCloudIdentity}. It needs no right to read Secrets. */
  public synchronized boolean isUsed(JsonNode statefulSet, List<JsonNode> pods, Instant now) {
    if (now.isAfter(expires)) {
      String namespace = Json.namespace(statefulSet);
      isUsed =
          BackupVariables.useCloudIdentity(
              statefulSet, (kind, name) -> find(Ref.to(kind, namespace, name)), pods);
      expires = now.plus(VALID);
    }
    return isUsed;
  }

  private Optional<ObjectNode> find(Ref ref) {
    try {
      return kube.find(ref);
    } catch (ApiException notAllowed) {
      return Optional.empty();
    }
  }
}
