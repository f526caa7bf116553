package io.setkeeper.glusterfs.provisioner;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The objects of the cluster from which the provisioner decides.
 *
 * @param provisioners the provisioner names of the StorageClasses that it serves
 */
record Observed(
    List<PersistentVolumeClaim> pvcs,
    List<PersistentVolume> volumes,
    List<StorageClass> classes,
    Set<String> provisioners) {
  /** The annotation by which a PersistentVolume names the program that made it. */
  static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";

  /**
   * The provisioner's name in that annotation. A name that begins with {@code kubernetes.io/} would
   * make Kubernetes look for a plugin of its own, and fail to delete the volume.
   */
  static final String PROVISIONER = "glusterfs.setkeeper.io";

  /** The annotation with the group of a volume. A kubelet gives it to the volume's pods. */
  static final String GID = "pv.beta.kubernetes.io/gid";

  private static final String CLASS = "volume.beta.kubernetes.io/storage-class";

  /** An annotation of an object; empty if it has none. */
  static String annotation(HasMetadata object, String name) {
    Map<String, String> annotations = object.getMetadata().getAnnotations();
    return annotations == null ? "" : annotations.getOrDefault(name, "");
  }

  static PvcId id(PersistentVolumeClaim pvc) {
    return new PvcId(
        pvc.getMetadata().getNamespace(), pvc.getMetadata().getName(), pvc.getMetadata().getUid());
  }

  /** Whether a volume is made by this provisioner. */
  static boolean isOurs(PersistentVolume volume) {
    return annotation(volume, PROVISIONED_BY).equals(PROVISIONER)
        && volume.getSpec().getCsi() != null;
  }

  /** Whether a volume is reserved for a PVC. */
  static boolean isFor(PersistentVolume volume, String uid) {
    return volume.getSpec().getClaimRef() != null
        && uid.equals(volume.getSpec().getClaimRef().getUid());
  }

  /** The name of a PVC's class. The annotation is older than the field, and wins. */
  static String className(PersistentVolumeClaim pvc) {
    String annotated = annotation(pvc, CLASS);
    return annotated.isEmpty()
        ? Objects.requireNonNullElse(pvc.getSpec().getStorageClassName(), "")
        : annotated;
  }

  Optional<StorageClass> storageClass(String name) {
    return classes.stream().filter(each -> each.getMetadata().getName().equals(name)).findFirst();
  }

  Optional<PersistentVolumeClaim> pvc(String uid) {
    return pvcs.stream().filter(each -> uid.equals(each.getMetadata().getUid())).findFirst();
  }
}
