package io.setkeeper.manifests.model;

import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.template.BackupDisk;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * The user's options.
 *
 * @param image the sidecar's image
 * @param imageGiven whether the user named the image; it then also replaces that of an existing
 *     Setkeeper sidecar
 * @param kubernetes the target version; if empty, the result works on every version from 1.21 on
 * @param storageClass the StorageClass for the PVCs
 * @param namespace the namespace for objects that name none
 * @param backup the backups to add
 * @param snapshotClass the VolumeSnapshotClass from whose snapshots the backups are to be taken
 * @param backupImage the image of the backup process, if the user named it; it then also replaces
 *     an existing one
 * @param network what the user says about the network
 * @param backupWorkVolume the size of a separate volume for the backups' work directory
 * @param oplog the oplog settings to declare
 * @param disablesRestoreTest whether the restore test is to be turned off
 * @param movesRestoreTest whether the restore test is to run in a CronJob
 * @param restoreTestVolume the size of that CronJob's volume
 * @param pausesWrites whether base backups may pause the writes of a small set
 * @param spread how the pods are to be spread; if empty, existing rules stay as they are
 * @param backupIdentity the identity with which the backups are to open their storage
 */
@RecordBuilder
public record ModernizeOptions(
    String image,
    boolean imageGiven,
    Optional<KubernetesVersion> kubernetes,
    Optional<String> storageClass,
    String namespace,
    Optional<BackupOptions> backup,
    Optional<String> snapshotClass,
    Optional<String> backupImage,
    NetworkSettings network,
    Optional<Quantity> backupWorkVolume,
    MaintenanceOptions maintenance,
    OplogAnnotations oplog,
    boolean disablesRestoreTest,
    boolean movesRestoreTest,
    Optional<Quantity> restoreTestVolume,
    boolean pausesWrites,
    Optional<Spreading> spread,
    Optional<CloudIdentity> backupIdentity)
    implements ModernizeOptionsBuilder.With {

  /** The options without backups, and without network settings. */
  public ModernizeOptions(
      String image,
      boolean imageGiven,
      Optional<KubernetesVersion> kubernetes,
      Optional<String> storageClass,
      String namespace) {
    this(
        image,
        imageGiven,
        kubernetes,
        storageClass,
        namespace,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        NetworkSettings.NONE,
        Optional.empty(),
        MaintenanceOptions.UNCHANGED,
        OplogAnnotations.NONE,
        false,
        false,
        Optional.empty(),
        false,
        Optional.empty(),
        Optional.empty());
  }

  /** The options that ask for no change. */
  public static ModernizeOptions unchanged(String namespace) {
    return new ModernizeOptions("", false, Optional.empty(), Optional.empty(), namespace);
  }

  /** The apiVersion of a PodDisruptionBudget. */
  public String budgetVersion() {
    return isBefore(KubernetesVersion.v1(21)) ? "policy/v1beta1" : "policy/v1";
  }

  /** Whether new backups get a work volume by the size of the data. */
  public boolean choosesWorkVolume() {
    return backupWorkVolume.isEmpty()
        && snapshotClass.isEmpty()
        && !isBefore(KubernetesVersion.v1(21));
  }

  /**
   * Whether a CronJob tests new backups of a mongod. By default it does, unless the members have
   * room for a copy of their data anyway, or a snapshot's pod runs the test.
   */
  public boolean choosesRestoreTestJob(String mongodImage) {
    return movesRestoreTest
        || (!disablesRestoreTest
            && !BackupDisk.needsCopy(false, mongodImage)
            && backupWorkVolume.orElse(BackupDisk.NO_VOLUME).equals(BackupDisk.NO_VOLUME)
            && snapshotClass.isEmpty()
            && !isBefore(KubernetesVersion.v1(21)));
  }

  /** Whether the target version is known, and is that one or a later one. */
  public boolean isFor(KubernetesVersion since) {
    return kubernetes.map(version -> version.has(since)).orElse(false);
  }

  /** Whether the target version is known, and is older than that one. */
  public boolean isBefore(KubernetesVersion since) {
    return kubernetes.map(version -> !version.has(since)).orElse(false);
  }
}
