package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.maintenance.MaintenanceState.Volume;
import io.setkeeper.core.vitals.DiskUse;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The expansion of one PVC, as it was read. */
public record PvcExpansion(JsonNode pvc) {
  /** Kubernetes expands only a bound PVC. */
  public boolean isPossible() {
    return DesiredVolume.capacity(pvc).bytes() > 0 && !Json.terminating(pvc);
  }

  /** The PVC as the maintenance rules need it. */
  public Volume forMaintenance(Optional<JsonNode> pod, Optional<DiskUse> use) {
    return new Volume(
        Json.name(pvc),
        Pvcs.requested(pvc).bytes(),
        DesiredVolume.capacity(pvc).bytes(),
        use,
        MaintenanceAnnotations.time(Meta.annotation(pvc, MaintenanceAnnotations.EXPANDED_AT)),
        MemberVolumes.fileSystemPendingSince(pvc)
            .filter(since ->
                pod.filter(it -> !Json.terminating(it) && Meta.created(it).isBefore(since))
                    .isPresent()));
  }

  /**
   * Requests the size and records the time, unless the PVC has changed since it was read.
   *
   * @throws BlockedException if its StorageClass or a quota does not allow it
   */
  public void request(Kube kube, String namespace, Quantity size, Instant now) {
    request(
        kube,
        namespace,
        size,
        now,
        new ResizeRequest(Optional.of(size), Optional.empty(), Optional.empty(), false, false));
  }

  void request(Kube kube, String namespace, Quantity size, Instant now, ResizeRequest forRemedy) {
    ObjectNode patch =
        AnnotationPatch.set(
                MaintenanceAnnotations.EXPANDED_AT, now.truncatedTo(ChronoUnit.SECONDS).toString())
            .against(pvc);
    Json.with(patch, "spec", "resources", "requests").put("storage", size.text());
    try {
      kube.patch(Ref.to(Kind.PERSISTENT_VOLUME_CLAIM, namespace, Json.name(pvc)), patch);
    } catch (ApiException e) {
      if (isUnsupported(e)) {
        throw new BlockedException(ResizeChecks.cantGrow(pvc, forRemedy.asFact()));
      }
      throw quotaRefusal(e);
    }
  }

  /**
   * Asks whether a successor of this PVC could be expanded to a size. A dry run needs no permission
   * to read the StorageClass.
   *
   * @throws BlockedException if a quota does not allow it
   */
  public boolean allowsSuccessor(Kube kube, String namespace, Quantity size) {
    long requested = Pvcs.requested(pvc).bytes();
    ObjectNode patch = Json.object();
    // Kubernetes checks the StorageClass only if the request grows.
    Json.with(patch, "spec", "resources", "requests")
        .put("storage", Long.toString(Math.max(size.bytes(), requested + 1)));
    try {
      kube.askToPatch(Ref.to(Kind.PERSISTENT_VOLUME_CLAIM, namespace, Json.name(pvc)), patch);
      return true;
    } catch (ApiException e) {
      if (isUnsupported(e)) {
        return false;
      }
      RuntimeException refusal = quotaRefusal(e);
      if (refusal instanceof BlockedException && size.bytes() <= requested) {
        return true; // the successor gets this PVC's share of the quota
      }
      throw refusal;
    }
  }

  private static boolean isUnsupported(ApiException e) {
    return String.valueOf(e.getMessage()).contains("must support resize");
  }

  /**
   * The refusal of storage by a ResourceQuota or a LimitRange; the error itself if the API server
   * refuses for another reason.
   */
  static RuntimeException quotaRefusal(ApiException e) {
    String why = String.valueOf(e.getMessage());
    if (why.contains("exceeded quota")) {
      return new BlockedException(VolumeReason.QUOTA_EXCEEDED.with(why));
    }
    return why.contains("usage per PersistentVolumeClaim")
        ? new BlockedException(VolumeReason.LIMIT_EXCEEDED.with(why))
        : e;
  }
}
