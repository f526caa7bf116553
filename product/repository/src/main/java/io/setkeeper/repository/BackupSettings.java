package io.setkeeper.repository;

import io.setkeeper.core.backup.ArchiveInterval;
import io.setkeeper.core.backup.BackupTimes;
import io.setkeeper.core.backup.FileOptions;
import io.setkeeper.core.backup.PauseWritesSetting;
import io.setkeeper.core.backup.RestoreTestSetting;
import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.settings.AccessSettings;
import io.setkeeper.mongodb.settings.UnusableSettings;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.history.RecoveryTarget;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of a backup process, from environment variables. Those for authentication and TLS
 * are the sidecar's. restic reads its own variables, such as {@code RESTIC_REPOSITORY}.
 *
 * @param environment all variables
 */
public record BackupSettings(Map<String, String> environment) {
  /** The StatefulSet, as {@code namespace/name}. */
  public static final String OF = "SETKEEPER_BACKUP_OF";

  /** The port of this pod's mongod. */
  public static final String PORT = "SETKEEPER_BACKUP_PORT";

  /** The directory of its data. */
  public static final String DATA = "SETKEEPER_BACKUP_DATA";

  /** The user who gets the files that root seeds or restores. */
  public static final String DATA_OWNER = "SETKEEPER_BACKUP_DATA_OWNER";

  /** The program that reads copies of this directory: a mongod of the same version. */
  public static final String PROGRAM = "SETKEEPER_BACKUP_PROGRAM";

  /** The time between two base backups, such as {@code 24h}. */
  public static final String EVERY = BackupTimes.EVERY;

  /**
   * The target for the recovery time: a period such as {@code 30m}, {@code auto} or {@code none}.
   */
  public static final String RECOVERY_TIME = BackupTimes.RECOVERY_TIME;

  /** The VolumeSnapshotClass. Without it, the files are copied. */
  public static final String SNAPSHOT_CLASS = "SETKEEPER_BACKUP_SNAPSHOT_CLASS";

  /** The second to restore, since 1970. */
  public static final String RESTORE_TO = "SETKEEPER_RESTORE_TO";

  /**
   * The target as {@code before:SECONDS,INCREMENT}, or with a replica set. It replaces {@link
   * #RESTORE_TO}.
   */
  public static final String RESTORE_BEFORE = "SETKEEPER_RESTORE_BEFORE";

  /**
   * Replaces {@link #RESTORE_TO} or {@link #RESTORE_BEFORE} in a restore from an isolated
   * repository.
   */
  public static final String RESTORE_RECEIVED_TO = "SETKEEPER_RESTORE_RECEIVED_TO";

  /** The first member of the restored set, as {@code host:port}. */
  public static final String RESTORE_AS = "SETKEEPER_RESTORE_AS";

  /** Replaces {@link #RESTORE_AS} in the restore of a sharded cluster. */
  public static final String RESTORE_PART_AS = "SETKEEPER_RESTORE_PART_AS";

  /** {@code true} if the restored member must refuse writes. */
  public static final String READ_ONLY = "SETKEEPER_RESTORE_READ_ONLY";

  /**
   * The state in the state ConfigMap of the restored set's sidecars. It is empty until there is a
   * set. It is not in the member's volume, so a new volume does not get the old data again.
   */
  public static final String RECORDED = "SETKEEPER_RESTORE_RECORD";

  /** Not empty once all members of the restored set were healthy. */
  public static final String COMPLETE = "SETKEEPER_RESTORE_COMPLETE";

  /** {@code true} if a restore stops only for a full disk, and not for an estimate or a reserve. */
  public static final String ANYWAY = "SETKEEPER_RESTORE_ANYWAY";

  /** The size in MB from which a member restores the backups instead of making an initial sync. */
  public static final String ALL_MEMBERS_FROM = "SETKEEPER_RESTORE_ALL_MEMBERS_MB";

  public static final String USUAL_ALL_MEMBERS_FROM = "256";

  /** The directory of a mongod's data if nothing else is said. */
  public static final String USUAL_DATA = "/data/db";

  private static final String LOOPBACK = "127.0.0.1";
  private static final String MONGOD_HOST = "SETKEEPER_MONGOD_HOST";
  private static final Set<String> ANY_ADDRESS = Set.of("0.0.0.0", "::", "[::]");

  public BackupSettings {
    environment = Map.copyOf(environment);
  }

  public String of() {
    return required(OF);
  }

  /** The address of this pod's mongod. Its host is the same as for the sidecar. */
  public HostPort mongod() {
    return address(value(MONGOD_HOST, LOOPBACK), value(PORT, "27017"));
  }

  private static HostPort address(String host, String port) {
    return HostPort.parse(new HostPort(host, HostPort.DEFAULT_PORT).host() + ":" + port);
  }

  /** Authentication and TLS for the set's mongods. */
  public MongodAccess access() {
    try {
      return AccessSettings.read(environment);
    } catch (UnusableSettings e) {
      throw new BackupFailure(String.valueOf(e.getMessage()), e);
    }
  }

  /** The address at which this pod's sidecar takes reports; empty if it does not listen. */
  public Optional<URI> sidecar() {
    String port = value("SETKEEPER_HTTP_PORT", "8427");
    String host = value("SETKEEPER_HTTP_HOST", value(MONGOD_HOST, LOOPBACK));
    return port.equals("0")
        ? Optional.empty()
        : Optional.of(
            URI.create(
                "http://"
                    + address(ANY_ADDRESS.contains(host) ? LOOPBACK : host, port)
                    + BackupReport.PATH));
  }

  public Path data() {
    return Path.of(value(DATA, USUAL_DATA));
  }

  /** By default, the user of the official image. A sandbox starts all processes as one user. */
  public Optional<String> dataOwner() {
    return Optional.of(value(DATA_OWNER, Installation.isInContainer() ? "mongodb" : ""))
        .filter(it -> !it.isEmpty());
  }

  /** The options of a restored member. */
  public FileOptions fileOptions() {
    return FileOptions.parse(value(RestoreProtocol.FILE_OPTIONS, ""));
  }

  /** The mongod that opens base backups. By default, it is the one on the PATH. */
  public Path program() {
    return Path.of(value(PROGRAM, "mongod"));
  }

  public Optional<String> snapshotClass() {
    return Optional.of(value(SNAPSHOT_CLASS, "")).filter(name -> !name.isEmpty());
  }

  public Duration every() {
    try {
      return BackupTimes.every(value(EVERY, "24h"));
    } catch (IllegalArgumentException e) {
      throw new BackupFailure(String.valueOf(e.getMessage()), e);
    }
  }

  /** The time between two saves of the oplog archive. */
  public Duration archiveEvery() {
    try {
      return ArchiveInterval.parse(value(ArchiveInterval.VARIABLE, ""));
    } catch (IllegalArgumentException e) {
      throw new BackupFailure(ArchiveInterval.VARIABLE + ": " + e.getMessage(), e);
    }
  }

  /**
   * What is kept. A wrong value must not mean the default, which could delete wanted base backups.
   */
  public Retention keep() {
    try {
      return Retention.parse(value(Retention.VARIABLE, Retention.DEFAULT.toString()));
    } catch (IllegalArgumentException e) {
      throw new BackupFailure(Retention.VARIABLE + ": " + e.getMessage(), e);
    }
  }

  /** Whether a CronJob tests the base backups. */
  public boolean hasRestoreTestJob() {
    return !hasRestoreTest() && value(RestoreTestSetting.JOB, "").equals("true");
  }

  /** Whether this pod tests each base backup. */
  public boolean hasRestoreTest() {
    try {
      return RestoreTestSetting.parse(value(RestoreTestSetting.VARIABLE, ""));
    } catch (IllegalArgumentException e) {
      throw new BackupFailure(RestoreTestSetting.VARIABLE + ": " + e.getMessage(), e);
    }
  }

  public boolean mayPauseWrites() {
    return value(PauseWritesSetting.VARIABLE, "").equals("true");
  }

  public RecoveryTarget recoveryTarget() {
    String text = value(RECOVERY_TIME, "auto");
    try {
      BackupTimes.checkRecoveryTime(text);
    } catch (IllegalArgumentException e) {
      throw new BackupFailure(String.valueOf(e.getMessage()), e);
    }
    return switch (text) {
      case "auto" -> new RecoveryTarget.Automatic();
      case "none" -> new RecoveryTarget.Disabled();
      default -> new RecoveryTarget.Fixed(period(text));
    };
  }

  /** Parses a period, such as {@code 24h} or {@code PT24H}. */
  public static Duration period(String text) {
    return BackupTimes.period(text);
  }

  /** Where the replay of the oplog stops. */
  public Limit restoreTo() {
    String received = value(RESTORE_RECEIVED_TO, "");
    if (received.matches("[0-9]+")) {
      return Limit.endOf(Long.parseLong(received));
    }
    String before = value(RESTORE_BEFORE, received);
    if (before.isEmpty()) {
      return Limit.endOf(Long.parseLong(required(RESTORE_TO)));
    }
    return Limit.parse(before)
        .orElseThrow(() ->
            new BackupFailure(
                "%s=%s is not before:SECONDS,INCREMENT".formatted(RESTORE_BEFORE, before)));
  }

  public boolean isReadOnly() {
    return Boolean.parseBoolean(value(READ_ONLY, "false"));
  }

  public HostPort restoreAs() {
    return HostPort.parse(
        required(environment.containsKey(RESTORE_PART_AS) ? RESTORE_PART_AS : RESTORE_AS));
  }

  /** Whether the data was restored, and there is a set with it. */
  public boolean isRestored() {
    return !value(RECORDED, "").isEmpty();
  }

  public boolean isComplete() {
    return !value(COMPLETE, "").isEmpty();
  }

  public boolean isAnyway() {
    return Boolean.parseBoolean(value(ANYWAY, "false"));
  }

  /** The bytes below which an initial sync is faster than a restore's three starts of mongod. */
  public long smallestRestored() {
    String megabytes = value(ALL_MEMBERS_FROM, USUAL_ALL_MEMBERS_FROM);
    if (!megabytes.matches("[0-9]{1,12}")) {
      throw new BackupFailure(
          "%s=%s is not a number of megabytes, such as 256".formatted(ALL_MEMBERS_FROM, megabytes));
    }
    return Long.parseLong(megabytes) * 1_000_000;
  }

  /** The name of this pod. */
  public String pod() {
    return required("HOSTNAME");
  }

  /** The value of a variable, unless it is missing or empty. */
  public String value(String name, String otherwise) {
    return Optional.ofNullable(environment.get(name))
        .filter(value -> !value.isEmpty())
        .orElse(otherwise);
  }

  /** The value of a variable that must be set. */
  public String required(String name) {
    String value = value(name, "");
    if (value.isEmpty()) {
      throw new BackupFailure(name + " is not set");
    }
    return value;
  }

  /** Only the names, because a value may be a password. */
  @Override
  public String toString() {
    return "Settings" + environment.keySet();
  }
}
