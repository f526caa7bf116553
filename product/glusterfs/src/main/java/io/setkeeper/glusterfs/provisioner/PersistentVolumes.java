package io.setkeeper.glusterfs.provisioner;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import java.util.List;
import java.util.Map;

/** The objects that the provisioner writes. */
final class PersistentVolumes {
  private PersistentVolumes() {}

  /** The PersistentVolume for a new volume. Kubernetes binds it to the PVC that it names. */
  static PersistentVolume of(
      String name, Task.Create task, VolumeServiceClient.Provisioned made, List<String> servers) {
    int gid = made.gid().orElse(task.request().gid());
    return new PersistentVolumeBuilder()
        .withNewMetadata()
        .withName(name)
        .withAnnotations(
            Map.of(
                Observed.PROVISIONED_BY, Observed.PROVISIONER, Observed.GID, Integer.toString(gid)))
        .endMetadata()
        .withNewSpec()
        .withCapacity(Sizes.of(made.size()))
        .withAccessModes(task.volume().accessModes())
        .withVolumeMode("Filesystem")
        .withClaimRef(reference(task.pvc()))
        .withStorageClassName(task.volume().storageClass())
        .withPersistentVolumeReclaimPolicy(task.volume().reclaimPolicy())
        .withMountOptions(task.volume().mountOptions())
        .withNewCsi()
        .withDriver(Observed.PROVISIONER)
        .withVolumeHandle(made.id())
        .withVolumeAttributes(Map.of("volume", made.name(), "servers", String.join(",", servers)))
        .endCsi()
        .endSpec()
        .build();
  }

  static ObjectReference reference(PvcId pvc) {
    return new ObjectReferenceBuilder()
        .withApiVersion("v1")
        .withKind("PersistentVolumeClaim")
        .withNamespace(pvc.namespace())
        .withName(pvc.name())
        .withUid(pvc.uid())
        .build();
  }

  /** A reference to a PersistentVolume, which has no namespace. */
  static ObjectReference reference(String volume) {
    return new ObjectReferenceBuilder()
        .withApiVersion("v1")
        .withKind("PersistentVolume")
        .withName(volume)
        .build();
  }

  static PersistentVolume withCapacity(PersistentVolume volume, int gib) {
    return new PersistentVolumeBuilder(volume)
        .editSpec()
        .withCapacity(Sizes.of(gib))
        .endSpec()
        .build();
  }

  static PersistentVolumeClaim withCapacity(PersistentVolumeClaim pvc, int gib) {
    return new PersistentVolumeClaimBuilder(pvc)
        .editOrNewStatus()
        .withCapacity(Sizes.of(gib))
        .endStatus()
        .build();
  }
}
