package io.setkeeper.glusterfs.provisioner;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The objects of the recipe. */
final class Recipe {
  static final String UID = "0b1f7c1e-6c1e-4f0e-9f0a-5d1f2c3b4a59";
  static final String VOLUME = "pvc-" + UID;

  private Recipe() {}

  static StorageClass storageClass(String resturl) {
    return new StorageClassBuilder()
        .withNewMetadata()
        .withName("fast")
        .endMetadata()
        .withProvisioner("kubernetes.io/glusterfs")
        .withParameters(Map.of("resturl", resturl))
        .withReclaimPolicy("Delete")
        .withMountOptions("noatime")
        .withAllowVolumeExpansion(true)
        .build();
  }

  static PersistentVolumeClaim pvc(String name, String uid) {
    return new PersistentVolumeClaimBuilder()
        .withNewMetadata()
        .withNamespace("default")
        .withName(name)
        .withUid(uid)
        .addToAnnotations("volume.beta.kubernetes.io/storage-class", "fast")
        .endMetadata()
        .withNewSpec()
        .withAccessModes("ReadWriteOnce")
        .withNewResources()
        .withRequests(Sizes.of(100))
        .endResources()
        .endSpec()
        .withNewStatus()
        .withPhase("Pending")
        .endStatus()
        .build();
  }

  static PersistentVolumeClaim pvc() {
    return pvc("data-mongo-0", UID);
  }

  /** The PVC after Kubernetes has bound it. */
  static PersistentVolumeClaim bound(int told, int wanted) {
    return new PersistentVolumeClaimBuilder(pvc())
        .editSpec()
        .withVolumeName(VOLUME)
        .withNewResources()
        .withRequests(Sizes.of(wanted))
        .endResources()
        .endSpec()
        .editStatus()
        .withPhase("Bound")
        .withCapacity(Sizes.of(told))
        .endStatus()
        .build();
  }

  /** The volume of the PVC. */
  static PersistentVolume volume(String phase) {
    return new PersistentVolumeBuilder()
        .withNewMetadata()
        .withName(VOLUME)
        .addToAnnotations(Observed.PROVISIONED_BY, Observed.PROVISIONER)
        .endMetadata()
        .withNewSpec()
        .withCapacity(Sizes.of(100))
        .withStorageClassName("fast")
        .withPersistentVolumeReclaimPolicy("Delete")
        .withClaimRef(PersistentVolumes.reference(Observed.id(pvc())))
        .withNewCsi()
        .withDriver(Observed.PROVISIONER)
        .withVolumeHandle("id-1")
        .endCsi()
        .endSpec()
        .withNewStatus()
        .withPhase(phase)
        .endStatus()
        .build();
  }

  static Observed observed(
      List<PersistentVolumeClaim> pvcs, List<PersistentVolume> volumes, StorageClass storageClass) {
    return new Observed(
        pvcs, volumes, List.of(storageClass), Set.of("kubernetes.io/glusterfs", "example.org/g"));
  }
}
