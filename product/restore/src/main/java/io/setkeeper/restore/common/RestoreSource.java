package io.setkeeper.restore.common;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.backup.UnclearTime;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.repository.report.ReplicaSetLineage;
import io.setkeeper.repository.sharding.ClusterBackups;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The replica set or sharded cluster that was backed up. Each read may throw a {@link
 * CommandException}.
 */
public interface RestoreSource {
  /** The replica set, or the config servers. Neither it nor its namespace has to exist. */
  MongoSet set();

  /** Reads the objects of {@link #set}. */
  Original read();

  /** Reads the recovery windows. A restore calls this again while it waits for the archive. */
  Archive archive();

  /** Asks for the newest writes to be archived at once, if the source runs. */
  default void requestArchive() {}

  default boolean isSharded() {
    return false;
  }

  /** Reads the objects of these shards. */
  default List<Original> shards(List<Topology.Shard> shards) {
    return List.of();
  }

  /** Reads the routers. If there are none, the restore derives them from the config servers. */
  default List<Original> routers() {
    return List.of();
  }

  /** What the user needs to know in order to use the restored set. */
  default List<StepReason> hints(MongoSet restored, boolean isLocal, boolean readOnly) {
    return List.of();
  }

  /** The options that name another repository than a running deployment's own; else empty. */
  default String origin() {
    return "";
  }

  /**
   * A running set as the pattern for pods that read this source's repository, if need be with a new
   * Secret of this name.
   */
  default Original withRepository(Original running, String secret) {
    return running;
  }

  /** Edits one of the restored set's objects before it is created. It may get an object twice. */
  default void adapt(ObjectNode object) {}

  /** Present if the backups come from an isolated repository. */
  default Optional<LeakedCredentials> leaked() {
    return Optional.empty();
  }

  /**
   * What is known of the recovery windows. The restoring pod finds out the rest.
   *
   * @param windows in order
   * @param isComplete whether they come from the repository itself. A pod's report may lack some.
   * @param mayGrow whether a process may still archive the oplog, so that a wait can help
   * @param succession empty if no choice between replica sets is left
   * @param cluster the backups of all sets of a sharded cluster
   * @param silent its sets of which no pod reports. They count as covering any time.
   * @param unclear the seconds that could mean two replica sets
   */
  record Archive(
      List<Window> windows,
      boolean isComplete,
      boolean mayGrow,
      Optional<ReplicaSetLineage> succession,
      Optional<ClusterBackups> cluster,
      List<String> silent,
      List<UnclearTime> unclear) {
    /** An archive in which no second could mean two replica sets. */
    public Archive(
        List<Window> windows,
        boolean isComplete,
        boolean mayGrow,
        Optional<ReplicaSetLineage> succession,
        Optional<ClusterBackups> cluster,
        List<String> silent) {
      this(windows, isComplete, mayGrow, succession, cluster, silent, List.of());
    }

    Archive withUnclear(List<UnclearTime> times) {
      return new Archive(windows, isComplete, mayGrow, succession, cluster, silent, times);
    }

    /** The archive of a replica set. */
    public Archive(
        List<Window> windows,
        boolean isComplete,
        boolean mayGrow,
        Optional<ReplicaSetLineage> succession) {
      this(windows, isComplete, mayGrow, succession, Optional.empty(), List.of());
    }
  }
}
