package io.setkeeper.glusterfs.provisioner;

import java.util.List;

/** One thing that the provisioner has to do. A task can be repeated at any time without harm. */
sealed interface Task {
  /** What the task is about: there is at most one task for it at a time. */
  default String subject() {
    return switch (this) {
      case Create task -> "PVC " + task.pvc();
      case Expand task -> "PVC " + task.pvc();
      case Refuse task -> "PVC " + task.pvc();
      case Delete task -> "volume " + task.volume();
      case Keep task -> "volume " + task.volume();
    };
  }

  /**
   * Creates a volume and its PersistentVolume.
   *
   * @param request what the volume service is asked for
   * @param volume the PersistentVolume without what only the service knows
   */
  record Create(PvcId pvc, ServiceAccess service, ProvisionRequest request, VolumePlan volume)
      implements Task {}

  /** Grows a volume, and reports it to Kubernetes. */
  record Expand(PvcId pvc, ServiceAccess service, String volume, String handle, int size)
      implements Task {}

  /** Deletes a volume, and then its PersistentVolume. */
  record Delete(String volume, ServiceAccess service, String handle) implements Task {}

  /** Says why a PVC gets no volume. */
  record Refuse(PvcId pvc, String reason) implements Task {}

  /** Says why a released volume is not deleted. */
  record Keep(String volume, String reason) implements Task {}

  /** Where the volume service of a StorageClass is, and how to log in. */
  record ServiceAccess(java.net.URI address, ServiceAuth credentials) {}

  /** What a PersistentVolume takes from the PVC and its StorageClass. */
  record VolumePlan(
      String storageClass,
      String reclaimPolicy,
      List<String> accessModes,
      List<String> mountOptions) {}
}
