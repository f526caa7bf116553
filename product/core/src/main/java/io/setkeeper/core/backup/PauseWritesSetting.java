package io.setkeeper.core.backup;

/** The setting that lets a base backup pause the writes of a set with one or two members. */
public final class PauseWritesSetting {
  /** The variable of the backup container. Only {@code true} enables it. */
  public static final String VARIABLE = "SETKEEPER_BACKUP_PAUSE_WRITES";

  /** How to enable it for an existing set. */
  public static final String REMEDY =
      "With one or two members, let base backups pause the writes: run `setkeeper modernize --in-place DIR --backup-pause-writes` and apply the files, or set the chart's backup.pauseWrites=true. In a sandbox: `setkeeper up --backup DIR --backup-pause-writes`";

  private PauseWritesSetting() {}

  /** The remedy for a StatefulSet with this many replicas, of which a base backup can lock none. */
  public static String withoutSpareMember(int replicas) {
    return replicas < 3
        ? "Run 3 members with data, or add a non-voting member. " + REMEDY
        : "Base backups resume when the members are healthy. If they are, add one with data: arbiters and delayed members can't be backed up";
  }
}
