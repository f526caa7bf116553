package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.manifests.model.StatefulSetObject;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The volumes that the members should have. Pure.
 *
 * @param template the name of the StatefulSet's claim template
 * @param storageClass the StorageClass; empty to keep the present one
 */
record DesiredVolume(String template, Quantity size, Optional<String> storageClass) {

  /** The storage that a PVC has. */
  static Quantity capacity(JsonNode pvc) {
    return Quantity.parse(Json.text(pvc, "status", "capacity", "storage")).orElse(Quantity.NONE);
  }

  /** The name of the PVC of a pod. */
  String pvcOf(String pod) {
    return template + "-" + pod;
  }

  /** Whether a StatefulSet makes such volumes. */
  boolean isIn(JsonNode statefulSet) {
    return in(statefulSet).filter(this::isAskedFor).isPresent();
  }

  /** Whether a PVC, or a claim template, asks for exactly such a volume. */
  boolean isAskedFor(JsonNode pvc) {
    return Pvcs.requested(pvc).bytes() == size.bytes()
        && (storageClass.isEmpty() || storageClass.equals(PvcStorageClasses.of(pvc)));
  }

  /** Whether a PVC has got as much storage. */
  boolean isReachedBy(JsonNode pvc) {
    return capacity(pvc).compareTo(size) >= 0 && Pvcs.requested(pvc).compareTo(size) >= 0;
  }

  /** Changes the claim template of a StatefulSet. */
  void writeInto(ObjectNode statefulSet) {
    ObjectNode pvc = in(statefulSet).orElseThrow();
    Json.with(pvc, "spec", "resources", "requests").put("storage", size.text());
    storageClass.ifPresent(name -> {
      Json.with(pvc, "spec").put("storageClassName", name);
      if (Json.has(pvc, "metadata", "annotations", WellKnownKeys.BETA_STORAGE_CLASS)) {
        Json.with(pvc, "metadata", "annotations").remove(WellKnownKeys.BETA_STORAGE_CLASS);
      }
    });
  }

  /** The claim template in a StatefulSet. */
  Optional<ObjectNode> in(JsonNode statefulSet) {
    return new StatefulSetObject(statefulSet)
        .claimTemplates().stream().filter(pvc -> Json.name(pvc).equals(template)).findFirst();
  }

  /** The size and the class as a fact. */
  StepReason asFact() {
    return storageClass
        .map(name -> VolumeReason.VOLUME_OF_CLASS.with(size, name))
        .orElseGet(() -> VolumeReason.VOLUME.with(size));
  }
}
