package io.setkeeper.manifests.json;

import io.setkeeper.core.keys.WellKnownKeys;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Accessors for a PVC. Those of its spec also read a claim template. */
public final class Pvcs {
  private Pvcs() {}

  /** The requested storage; {@link Quantity#NONE} if it can't be read. */
  public static Quantity requested(JsonNode pvc) {
    return findRequested(pvc).orElse(Quantity.NONE);
  }

  public static Optional<Quantity> findRequested(JsonNode pvc) {
    return Quantity.parse(Json.text(pvc, "spec", "resources", "requests", "storage"));
  }

  public static Optional<Quantity> largestRequest(List<? extends JsonNode> pvcs) {
    return pvcs.stream().flatMap(it -> findRequested(it).stream()).max(Comparator.naturalOrder());
  }

  /** Whether a provisioner creates its volume. The scheduler selects a node for no other PVC. */
  public static boolean isProvisioned(JsonNode pvc) {
    return Json.at(pvc, "metadata", "annotations").propertyNames().stream()
        .anyMatch(
            it -> it.equals(WellKnownKeys.SELECTED_NODE) || it.endsWith("/storage-provisioner"));
  }
}
