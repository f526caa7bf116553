package io.setkeeper.glusterfs.provisioner;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides which PVCs get a new volume now, and which one. */
final class ProvisioningRule {
  private static final List<String> ACCESS_MODES =
      List.of("ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany");
  private static final String IN_TREE = "kubernetes.io/";

  /** How Kubernetes hands a PVC to a provisioner outside of it. */
  private static final List<String> PROVISIONER_ANNOTATIONS =
      List.of(
          "volume.kubernetes.io/storage-provisioner",
          "volume.beta.kubernetes.io/storage-provisioner");

  private static final String NODE = "volume.kubernetes.io/selected-node";

  private ProvisioningRule() {}

  static List<Task> decide(Observed observed) {
    Set<String> taken = new HashSet<>();
    for (PersistentVolume volume : observed.volumes()) {
      taken.add(Observed.annotation(volume, Observed.GID));
    }
    return observed.pvcs().stream()
        .sorted(Comparator.comparing(pvc -> pvc.getMetadata().getUid()))
        .flatMap(pvc -> decide(observed, pvc, taken).stream())
        .toList();
  }

  private static Optional<Task> decide(
      Observed observed, PersistentVolumeClaim pvc, Set<String> taken) {
    return observed
        .storageClass(Observed.className(pvc))
        .filter(storageClass -> isDue(observed, pvc, storageClass))
        .map(storageClass -> task(pvc, storageClass, taken));
  }

  private static boolean isDue(
      Observed observed, PersistentVolumeClaim pvc, StorageClass storageClass) {
    String provisioner = storageClass.getProvisioner();
    String volume = Objects.requireNonNullElse(pvc.getSpec().getVolumeName(), "");
    return observed.provisioners().contains(provisioner)
        && volume.isEmpty()
        && pvc.getMetadata().getDeletionTimestamp() == null
        && observed.volumes().stream()
            .noneMatch(each -> Observed.isFor(each, pvc.getMetadata().getUid()))
        && (provisioner.startsWith(IN_TREE) || isAssigned(pvc, provisioner))
        && (!"WaitForFirstConsumer".equals(storageClass.getVolumeBindingMode())
            || !Observed.annotation(pvc, NODE).isEmpty());
  }

  /**
   * Whether Kubernetes has found no existing volume for a PVC. It says so to provisioners outside
   * of it, and not for a name of its own.
   */
  private static boolean isAssigned(PersistentVolumeClaim pvc, String provisioner) {
    return PROVISIONER_ANNOTATIONS.stream()
        .anyMatch(name -> Observed.annotation(pvc, name).equals(provisioner));
  }

  private static Task task(
      PersistentVolumeClaim pvc, StorageClass storageClass, Set<String> taken) {
    PvcId id = Observed.id(pvc);
    try {
      int size = check(pvc);
      ClassParameters parameters = parameters(storageClass);
      int gid = parameters.gids().choose(id.uid(), taken);
      taken.add(Integer.toString(gid));
      return new Task.Create(
          id,
          new Task.ServiceAccess(parameters.service(), parameters.credentials()),
          new ProvisionRequest(
              VolumeName.of(parameters.prefix(), id.namespace(), id.name(), id.uid()),
              size,
              gid,
              parameters.durability(),
              parameters.clusters(),
              parameters.options(),
              parameters.snapFactor()),
          plan(pvc, storageClass));
    } catch (VolumeFailure e) {
      return new Task.Refuse(id, e.reason());
    }
  }

  /**
   * Reads the parameters of a class.
   *
   * @throws VolumeFailure with the name of the class, if they can't be used
   */
  static ClassParameters parameters(StorageClass storageClass) throws VolumeFailure {
    try {
      return ClassParameters.parse(
          Objects.requireNonNullElse(storageClass.getParameters(), Map.of()));
    } catch (VolumeFailure e) {
      throw new VolumeFailure(
          "StorageClass %s: %s".formatted(storageClass.getMetadata().getName(), e.reason()), e);
    }
  }

  /** Checks what the PVC asks for, and returns the size. */
  private static int check(PersistentVolumeClaim pvc) throws VolumeFailure {
    if (pvc.getSpec().getSelector() != null) {
      throw new VolumeFailure("a new volume has no labels to select: remove the PVC's selector");
    }
    if ("Block".equals(pvc.getSpec().getVolumeMode())) {
      throw new VolumeFailure(
          "GlusterFS has no block devices: set the PVC's volumeMode to Filesystem");
    }
    if (pvc.getSpec().getDataSource() != null || pvc.getSpec().getDataSourceRef() != null) {
      throw new VolumeFailure("cloning a volume is not supported: remove the PVC's dataSource");
    }
    for (String mode : accessModes(pvc)) {
      if (!ACCESS_MODES.contains(mode)) {
        throw new VolumeFailure(
            "the access mode %s is not supported: use one of %s".formatted(mode, ACCESS_MODES));
      }
    }
    return Stream.ofNullable(pvc.getSpec().getResources())
        .flatMap(resources -> Sizes.storage(resources.getRequests()).stream())
        .findFirst()
        .orElseThrow(
            () -> new VolumeFailure("the PVC requests no storage: set resources.requests"));
  }

  private static List<String> accessModes(PersistentVolumeClaim pvc) {
    List<String> modes = pvc.getSpec().getAccessModes();
    return modes == null || modes.isEmpty() ? ACCESS_MODES : List.copyOf(modes);
  }

  private static Task.VolumePlan plan(PersistentVolumeClaim pvc, StorageClass storageClass) {
    List<String> options = storageClass.getMountOptions();
    return new Task.VolumePlan(
        storageClass.getMetadata().getName(),
        Objects.requireNonNullElse(storageClass.getReclaimPolicy(), "Delete"),
        accessModes(pvc),
        options == null ? List.of() : List.copyOf(options));
  }
}
