package io.setkeeper.glusterfs.provisioner;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides what happens to existing volumes: which are deleted, and which grow.
 *
 * <p>Deletion destroys data. A volume is deleted only if all of this holds: this provisioner made
 * it; its reclaim policy is Delete; Kubernetes has released it, which it does after the PVC is
 * gone; and no PVC with the UID in its {@code claimRef} exists. Kubernetes keeps a PVC for as long
 * as a pod uses it.
 */
final class Upkeep {
  private Upkeep() {}

  static List<Task> decide(Observed observed) {
    return observed.volumes().stream()
        .filter(Observed::isOurs)
        .flatMap(volume -> decide(observed, volume).stream())
        .toList();
  }

  private static Optional<Task> decide(Observed observed, PersistentVolume volume) {
    if (volume.getSpec().getClaimRef() == null || volume.getStatus() == null) {
      return Optional.empty();
    }
    String uid = Objects.requireNonNullElse(volume.getSpec().getClaimRef().getUid(), "");
    Optional<PersistentVolumeClaim> pvc = observed.pvc(uid);
    if (isReleased(volume) && pvc.isEmpty()) {
      return Optional.of(deletion(observed, volume));
    }
    return "Bound".equals(volume.getStatus().getPhase())
        ? pvc.flatMap(owner -> expansion(observed, volume, owner))
        : Optional.empty();
  }

  /** Whether Kubernetes has released a volume that is to be deleted then. */
  static boolean isReleased(PersistentVolume volume) {
    return volume.getStatus() != null
        && "Released".equals(volume.getStatus().getPhase())
        && "Delete".equals(volume.getSpec().getPersistentVolumeReclaimPolicy());
  }

  private static Task deletion(Observed observed, PersistentVolume volume) {
    String name = volume.getMetadata().getName();
    try {
      return new Task.Delete(
          name, service(observed, volume), volume.getSpec().getCsi().getVolumeHandle());
    } catch (VolumeFailure e) {
      return new Task.Keep(name, e.reason());
    }
  }

  private static Optional<Task> expansion(
      Observed observed, PersistentVolume volume, PersistentVolumeClaim pvc) {
    int wanted =
        pvc.getSpec().getResources() == null
            ? 0
            : Sizes.storage(pvc.getSpec().getResources().getRequests()).orElse(0);
    int size = Sizes.storage(volume.getSpec().getCapacity()).orElse(0);
    int reported =
        pvc.getStatus() == null ? 0 : Sizes.storage(pvc.getStatus().getCapacity()).orElse(0);
    boolean allowed =
        observed
            .storageClass(Observed.className(pvc))
            .map(StorageClass::getAllowVolumeExpansion)
            .orElse(false);
    // A PVC without a capacity is just being bound.
    if (!allowed || reported == 0 || wanted <= Math.min(size, reported)) {
      return Optional.empty();
    }
    PvcId id = Observed.id(pvc);
    try {
      return Optional.of(
          new Task.Expand(
              id,
              service(observed, volume),
              volume.getMetadata().getName(),
              volume.getSpec().getCsi().getVolumeHandle(),
              wanted));
    } catch (VolumeFailure e) {
      return Optional.of(new Task.Refuse(id, e.reason()));
    }
  }

  /** The volume service of a volume's class, as it is now. */
  private static Task.ServiceAccess service(Observed observed, PersistentVolume volume)
      throws VolumeFailure {
    String name = Objects.requireNonNullElse(volume.getSpec().getStorageClassName(), "");
    StorageClass storageClass =
        observed
            .storageClass(name)
            .orElseThrow(() ->
                new VolumeFailure(
                    "StorageClass %s, which names the volume service, is gone: create it again"
                        .formatted(name)));
    ClassParameters parameters = ProvisioningRule.parameters(storageClass);
    return new Task.ServiceAccess(parameters.service(), parameters.credentials());
  }
}
