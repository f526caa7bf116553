package io.setkeeper.core.maintenance;

import io.setkeeper.core.diagnostic.DataFault;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.quorum.SinglePoint;
import io.setkeeper.core.vitals.DiskUse;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A replica set or a sharded cluster, as {@link Maintenance} needs it.
 *
 * @param certificate empty unless the deployment's own CA has issued it
 * @param sets the replica sets that could be read
 * @param isSteady whether all of its servers are healthy, and none is paused or being changed
 */
public record MaintenanceState(
    Optional<Certificate> certificate, List<ReplicaSet> sets, boolean isSteady) {
  /**
   * The certificate in the Secret that all servers share.
   *
   * @param statefulSet the replica set, or the config servers
   * @param renewalTime see {@link MaintenancePolicy#renewalTime}
   * @param caUntil empty if the CA is lost, or is being replaced
   * @param outdated the servers that still use an earlier certificate
   */
  public record Certificate(
      String statefulSet,
      boolean isPaused,
      Instant issued,
      Instant renewalTime,
      Instant until,
      Optional<Instant> caUntil,
      List<Server> outdated) {}

  /** A mongod or a mongos, and the expiry of the certificate that it presents. */
  public record Server(String pod, Instant until) {}

  /**
   * One StatefulSet of members.
   *
   * @param operation one that is changing the set, other than an automatic rebuild
   * @param bytesPerDay the growth on the primary. An initial sync would distort that of the others
   * @param replicas by ordinal, without arbiters
   */
  public record ReplicaSet(
      String name,
      MaintenancePolicy policy,
      boolean isPaused,
      Optional<StepReason> operation,
      long bytesPerDay,
      List<Replica> replicas,
      Crowding crowding) {

    /** A set whose voters are spread. */
    public ReplicaSet(
        String name,
        MaintenancePolicy policy,
        boolean isPaused,
        Optional<StepReason> operation,
        long bytesPerDay,
        List<Replica> replicas) {
      this(
          name,
          policy,
          isPaused,
          operation,
          bytesPerDay,
          replicas,
          new Crowding(Optional.empty(), false));
    }
  }

  /**
   * How the voters of a set are placed.
   *
   * @param point a node, or else a zone, whose majority another placement would remove
   * @param isMoving whether an automatic move is unfinished
   */
  public record Crowding(Optional<SinglePoint> point, boolean isMoving) {}

  /**
   * A pod that the StatefulSet wants, and its member.
   *
   * @param volume the PVC with the data; empty unless it is bound, and is not being deleted
   * @param rebuiltAt when the last automatic rebuild began
   * @param rolledBackAt the time of the last rollback that has left files on the volume
   */
  public record Replica(
      int ordinal,
      String pod,
      Health health,
      Optional<DataFault> fault,
      Optional<Volume> volume,
      RebuildStage rebuild,
      Optional<Instant> rebuiltAt,
      Optional<Instant> rolledBackAt) {}

  /** What a member's own mongod reports. */
  public enum Health {
    /** It is the primary or a secondary. */
    SERVING,
    /** It is being seeded, or answers in another state, as during an initial sync. */
    RECOVERING,
    /** It has crashed for lack of disk space. */
    DISK_FULL,
    SILENT
  }

  /** How far an automatic rebuild has come. */
  public enum RebuildStage {
    NONE,
    /** The member is losing its vote, or has lost it, and still has its data. */
    BEGUN,
    VOLUME_DELETED
  }

  /**
   * A PVC. Sizes are in bytes.
   *
   * @param use empty if mongod does not answer
   * @param expandedAt when Setkeeper last requested more storage
   * @param fileSystemPendingSince since when only the file system under the current pod is left to
   *     expand
   */
  public record Volume(
      String pvc,
      long requested,
      long capacity,
      Optional<DiskUse> use,
      Optional<Instant> expandedAt,
      Optional<Instant> fileSystemPendingSince) {
    /** The size that it has, or is about to get. */
    long size() {
      return Math.max(requested, capacity);
    }
  }
}
