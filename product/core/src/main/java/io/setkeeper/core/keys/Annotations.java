package io.setkeeper.core.keys;

/** The keys of Setkeeper's annotations. */
public final class Annotations {
  /**
   * Sidecars reject unknown keys with this prefix on a StatefulSet, so later features have their
   * own.
   */
  public static final String PREFIX = "setkeeper.io/";

  // What users request on the StatefulSet. AnnotationSpec has the values

  /**
   * {@code "true"}: read and explain, but change nothing. Any value other than "true" and "false"
   * pauses the set too.
   */
  public static final String PAUSED = "setkeeper.io/paused";

  /** The wanted number of members, from 1 to 50, if it must differ from {@code spec.replicas}. */
  public static final String SIZE = "setkeeper.io/size";

  /**
   * The value of {@link #SIZE} that means its default. A joining StatefulSet has it, because
   * sidecars that can't join don't understand it either, and therefore don't initiate a second set.
   */
  public static final String SIZE_OF_REPLICAS = "replicas";

  /**
   * The settings of one member. An ordinal follows the key. The value is a JSON object with {@code
   * priority}, {@code votes}, {@code tags}, {@code hidden}, {@code delay} (seconds) and {@code
   * arbiter}.
   */
  public static final String MEMBER = "setkeeper.io/member-";

  /** The request to continue with one survivor: see {@code RecoveryRequest}. */
  public static final String RECOVER_FROM = "setkeeper.io/recover-from";

  /**
   * The request to form a new set when no volume has the recorded set any more. The value is {@code
   * PersistedState.identity}, which the sidecar prints when it refuses to initiate.
   */
  public static final String START_AFRESH = "setkeeper.io/start-afresh";

  /** The request to remove members that are not pods: {@code host:port[,host:port...]}. */
  public static final String REMOVE_MEMBERS = "setkeeper.io/remove-members";

  /**
   * The featureCompatibilityVersion (FCV) that the set should have: {@code 8.0}, or {@code after
   * 24h} to raise it when all members have run their release for this time.
   */
  public static final String COMPATIBILITY = "setkeeper.io/feature-compatibility-version";

  /**
   * How long the set waits for a silent primary before it elects another: {@code 3s} to {@code
   * 10s}.
   */
  public static final String ELECTION_TIMEOUT = "setkeeper.io/election-timeout";

  /**
   * How long a member may wait for its disk before it counts as stalled: {@code 3s} to {@code 10m}.
   * With {@code off}, stalls are only reported.
   */
  public static final String STALL_TIMEOUT = "failover.setkeeper.io/stall-timeout";

  /**
   * The advisories about the MongoDB version whose risk the user accepts, separated by commas, such
   * as {@code CVE-2025-14847,end-of-support-6.0}.
   */
  public static final String ACKNOWLEDGED = "security.setkeeper.io/acknowledged";

  public static final String OPLOG_PREFIX = "oplog.setkeeper.io/";

  /** The size of each member's oplog, such as {@code 50Gi}. */
  public static final String OPLOG_SIZE = "oplog.setkeeper.io/size";

  /** How long each member keeps oplog entries regardless of that size, such as {@code 72h}. */
  public static final String OPLOG_RETENTION = "oplog.setkeeper.io/min-retention";

  /** The members' addresses for clients outside the cluster: see {@code ExternalAccess}. */
  public static final String EXTERNAL = "setkeeper.io/external";

  /**
   * The members' hosts in the config, as an {@code AddressPattern}, in place of the pods' DNS
   * names.
   */
  public static final String MEMBER_NAMES = "names.setkeeper.io/members";

  public static final String JOIN_PREFIX = "join.setkeeper.io/";

  /** Members of a running replica set that the pods join: {@code host:port[,host:port...]}. */
  public static final String JOIN_SEEDS = "join.setkeeper.io/seeds";

  /** The {@code replicaSetId} of the set to join. Without it, the seeds are asked. */
  public static final String JOIN_ID = "join.setkeeper.io/replica-set-id";

  /** The workload of the set to join, as {@code NAMESPACE/KIND/NAME}. Only commands read it. */
  public static final String JOIN_SOURCE = "join.setkeeper.io/source";

  /** The requested {@code Join.Phase}. Without it, the recorded phase stays. */
  public static final String JOIN_PHASE = "join.setkeeper.io/phase";

  /**
   * The request to add pods again that the source keeps removing. Its value is the highest {@code
   * _id} so far, so it applies once.
   */
  public static final String JOIN_RETRY = "join.setkeeper.io/retry";

  /** With {@code true}, the pods join as a standby. Later, the config says which site is active. */
  public static final String JOIN_STANDBY = "join.setkeeper.io/standby";

  /** With {@code true}, a standby's members are not hidden, so that one can relay the oplog. */
  public static final String STANDBY_RELAY = "standby.setkeeper.io/relay";

  /** A {@code SiteRequest}. */
  public static final String SITE_REQUEST = "join.setkeeper.io/site-request";

  /** The UIDs of the PVCs that {@code standby rejoin} replaces. */
  public static final String REJOIN = "rejoin.setkeeper.io/old-uids";

  // Users and roles, on the StatefulSet

  /** The names of the Secrets that declare users. */
  public static final String USERS = "setkeeper.io/users";

  /** The names of the Secrets that declare roles. */
  public static final String ROLES = "setkeeper.io/roles";

  /** The request to drop users that are no longer declared: {@code NAME@DATABASE/ID}. */
  public static final String DROP_USERS = "setkeeper.io/drop-users";

  /** The same for roles. */
  public static final String DROP_ROLES = "setkeeper.io/drop-roles";

  // Sharding, on the StatefulSets of a sharded cluster

  /** {@code "true"} on a shard: move its data to the other shards, and remove it. */
  public static final String DRAIN = "setkeeper.io/drain";

  /** {@code "true"} on a shard: a drain moves its data, but does not remove it yet. */
  public static final String HOLD_REMOVAL = "drain.setkeeper.io/hold-removal";

  /** {@code "true"} on a converted set: clients still bypass the routers, so add no other shard. */
  public static final String DIRECT_CLIENTS = "setkeeper.io/direct-clients";

  /** On the config servers: the operation during which no shard is added or drained. */
  public static final String CLUSTER_HOLD = "setkeeper.io/cluster-hold";

  // For the CLI and the Helm chart, on the StatefulSet. The control loop ignores them

  /** The size of the volume of the restore test's CronJob, or {@code none}. */
  public static final String RESTORE_TEST_VOLUME = "backup.setkeeper.io/restore-test-volume";

  /** A StorageClass that the cluster has, and that the files therefore need not define. */
  public static final String STORAGE_CLASS = "check.setkeeper.io/storage-class";

  /** With {@code false}, {@code up} leaves out the containers for backups. */
  public static final String SANDBOX_BACKUPS = "sandbox.setkeeper.io/backups";

  /** The values that the Helm chart has applied last, as JSON. */
  public static final String APPLIED_VALUES = "chart.setkeeper.io/applied-values";

  /** The prefix of the maintenance policy, whose fields {@code MaintenanceAnnotations} has. */
  public static final String MAINTAIN_PREFIX = "maintain.setkeeper.io/";

  // What a sidecar reports on its pod

  /** What the sidecar does or waits for, followed by the reason, kind and rule of that decision. */
  public static final String DECISION = "setkeeper.io/decision";

  public static final String REASON = "setkeeper.io/reason";
  public static final String DECISION_KIND = "setkeeper.io/decision-kind";
  public static final String RULE = "setkeeper.io/rule";

  /** The sidecar's features, separated by commas. */
  public static final String CAPABILITIES = "setkeeper.io/capabilities";

  /** The member's fault, such as {@code disk-stalled since 2026-01-01T00:00:00Z}. */
  public static final String CONDITION = "setkeeper.io/condition";

  /** The times of the set's latest failovers because of a disk, separated by commas. */
  public static final String DISK_FAILOVERS = "setkeeper.io/disk-failovers";

  /** The state of the backups, beside the process that makes them. */
  public static final String BACKUP_REPORT = "setkeeper.io/backup";

  public static final String MEMBER_REPORT = "setkeeper.io/member-report";
  public static final String USERS_REPORT = "setkeeper.io/users-report";
  public static final String DISK_GROWTH = "setkeeper.io/disk-growth";
  public static final String ROLLBACKS = "setkeeper.io/rollbacks";

  /** The archive's last second, as an in-place restore records it for a member's PVC. */
  public static final String ARCHIVED_UNTIL = "backup.setkeeper.io/archived-until";

  /** The second at which that member still ran, just before the switch stopped it. */
  public static final String RUNNING_UNTIL = "backup.setkeeper.io/running-until";

  // What the sidecars store on the Lease, on a backup's objects and on the state ConfigMap

  public static final String SHARDS_REPORT = "setkeeper.io/shards";
  public static final String HISTORY = "setkeeper.io/history";
  public static final String BACKUP_CHECKPOINT = "backup.setkeeper.io/checkpoint";
  public static final String SNAPSHOT_ATTEMPT = "setkeeper.io/attempt";

  /**
   * The annotation with the resourceVersion that a write replaces. It makes every write a change:
   * the API server keeps the resourceVersion of an object that is replaced by an equal one.
   */
  public static final String REPLACES = "setkeeper.io/replaces";

  // The progress of operations

  /** The request for a base backup. */
  public static final String BACKUP_REQUEST = "backup.setkeeper.io/copy-after";

  /** The ordinals of the members that must not be seeded, separated by commas, or {@code all}. */
  public static final String INITIAL_SYNC = "backup.setkeeper.io/initial-sync";

  /**
   * The time at which the acknowledged loss of backups was noticed, or the tokens of an
   * acknowledged shorter retention.
   */
  public static final String ACKNOWLEDGED_LOSS = "backup.setkeeper.io/acknowledged-loss";

  /** The unfinished change of the backup repositories or of their passwords. */
  public static final String REPOSITORY_CHANGE = "backup.setkeeper.io/repository-change";

  /** The annotation of the StatefulSet while a member moves. Its ordinal follows. */
  public static final String HELD_MEMBER = "resize.setkeeper.io/former-member-";

  /**
   * The annotation of the StatefulSet with the UIDs of a member's PVCs that a command may delete at
   * any time. Its ordinal follows.
   */
  public static final String CONDEMNED_PVCS = "resize.setkeeper.io/condemned-pvcs-";

  /** The annotation that remembers {@code whenDeleted} while the old StatefulSet is deleted. */
  public static final String WHEN_DELETED = "resize.setkeeper.io/when-deleted";

  /** The annotation of the StatefulSet while a member is replaced. Its ordinal follows. */
  public static final String REPLACED_MEMBER = "replace.setkeeper.io/old-uids-";

  /** The annotation of the StatefulSet while {@code spread} moves a member. Its ordinal follows. */
  public static final String MOVED_MEMBER = "status.maintain.setkeeper.io/move-";

  /** On a placeholder pod: the move that it prepares. */
  public static final String PLACEHOLDER_FOR = "spread.setkeeper.io/move";

  /** With an ordinal: {@code replace} has added that member to {@link #INITIAL_SYNC}. */
  public static final String TEMPORARY_INITIAL_SYNC = "replace.setkeeper.io/initial-sync-";

  /** On the StatefulSet during its conversion to a shard: the number of routers. */
  public static final String CONVERSION = "shard.setkeeper.io/routers";

  public static final String UPGRADE_PREFIX = "upgrade.setkeeper.io/";
  public static final String FORMER_IMAGE = "upgrade.setkeeper.io/former-image";

  /** The release series: an image's name does not always show it. */
  public static final String FORMER_SERIES = "upgrade.setkeeper.io/former-release";

  /** The note on the config servers' StatefulSet that the balancer is to be started again. */
  public static final String BALANCER_WAS_ON = "upgrade.setkeeper.io/balancer-was-on";

  /** The ID of the restore that created an object. */
  public static final String RESTORE_ID = "restore.setkeeper.io/id";

  /** The annotations that a restore has added to a pod. Those from the user's template stay. */
  public static final String ADDED_BY_RESTORE = "setkeeper.io/restore-annotations";

  /** On a restoring pod with a member's resources: the patch that returns them to the minimum. */
  public static final String MINIMUM_RESOURCES = "setkeeper.io/minimum-resources";

  /** On an object of a rehearsal: the patch that admits applications, as JSON. */
  public static final String WHEN_OPEN = "rehearsal.setkeeper.io/when-open";

  /** On a Lease beside a set: the result of its last rehearsal, as JSON. */
  public static final String LAST_REHEARSAL = "rehearsal.setkeeper.io/result";

  // Credentials and certificates

  public static final String ROTATE_PREFIX = "rotate.setkeeper.io/";

  /** On the pods: the mark of their key file. */
  public static final String KEY_FILE_MARK = "rotate.setkeeper.io/key-file";

  /** On the pods: the mark of their certificates. */
  public static final String CERTIFICATES_MARK = "rotate.setkeeper.io/certificates";

  /** On a user's Secret: the mark of its rotation. */
  public static final String USER_MARK = "rotate.setkeeper.io/user";

  /**
   * The annotation of the Secret and of the pods with the time of the last rotation. A hash of the
   * password would help to guess it.
   */
  public static final String PASSWORD_MARK = "rotate.setkeeper.io/password";

  /** The annotation with the hash of the CA that the user was told to give to the clients. */
  public static final String ANNOUNCED_CA = "rotate.setkeeper.io/announced-ca";

  /** The annotation of the members' Secret that names the Secret of its CA. */
  public static final String CA_SECRET = "setkeeper.io/ca-secret";

  /** The annotation of a CA's Secret that names the StatefulSet for which it was made. */
  public static final String CA_OF = "setkeeper.io/ca-of";

  /** The annotation with the time from which the servers may use a certificate of the new CA. */
  public static final String TLS_SWITCH_AT = "tls.setkeeper.io/switch-at";

  /** The annotation of a Secret whose keys and passwords the chart writes only once. */
  public static final String CHART_GENERATED = "chart.setkeeper.io/generated";

  private Annotations() {}
}
