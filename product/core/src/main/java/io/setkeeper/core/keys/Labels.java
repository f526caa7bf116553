package io.setkeeper.core.keys;

/** The keys of Setkeeper's labels. */
public final class Labels {
  /** The label of each StatefulSet and pod of a cluster. Its value is the cluster's name. */
  public static final String CLUSTER = "setkeeper.io/cluster";

  /** The label that tells the pods of one StatefulSet from those of others. */
  public static final String STATEFUL_SET = "setkeeper.io/statefulset";

  /** The member's role. A Service that selects {@code primary} follows the primary. */
  public static final String ROLE = "setkeeper.io/role";

  /** On a namespace: the NetworkPolicies admit its pods as clients. */
  public static final String CLIENT = "setkeeper.io/client";

  /** On the connection Secrets and their permissions: the name of the StatefulSet. */
  public static final String USERS_OF = "setkeeper.io/users-of";

  /** On the Secret of the active certificate and its permissions: the name of the StatefulSet. */
  public static final String ACTIVE_TLS_FOR = "tls.setkeeper.io/active-for";

  /** On a backup's VolumeSnapshot, PVC, pod and permissions: the name of the StatefulSet. */
  public static final String SNAPSHOT_OF = "setkeeper.io/snapshot-of";

  /** On the CronJob, its pods and its permissions: the name of the set or sharded cluster. */
  public static final String MAINTENANCE_OF = "setkeeper.io/maintenance-of";

  /** On the restore test's CronJob, PVC, Jobs and pods: the name of the set or sharded cluster. */
  public static final String RESTORE_TEST_OF = "setkeeper.io/restore-test-of";

  /** On the placeholder pods of {@code spread}: the name of the StatefulSet. */
  public static final String PLACEHOLDER_OF = "spread.setkeeper.io/placeholder-of";

  /** The same, only on those that look for room. */
  public static final String TRIAL_OF = "spread.setkeeper.io/trial-of";

  /** The label of the objects of a restored set. */
  public static final String RESTORED_FROM = "setkeeper.io/restored-from";

  /** On the ConfigMap with the state of a restore: the number of its format. */
  public static final String RESTORE_STATE = "setkeeper.io/restore-state";

  /** The label of the worker's objects, with the ID of the restore. */
  public static final String COLLECTION_RESTORE = "setkeeper.io/collection-restore";

  /** The label of the objects that belong to an in-place restore. */
  public static final String IN_PLACE_RESTORE = "setkeeper.io/in-place-restore";

  /** On all that a rehearsal has created: a hash of the name of the rehearsed set. */
  public static final String REHEARSAL = "rehearsal.setkeeper.io/copy-of";

  /** On the ConfigMap with the state of a rehearsal: the number of its format. */
  public static final String REHEARSAL_STATE = "rehearsal.setkeeper.io/state";

  public static final String STAGING = "setkeeper.io/staging";
  public static final String STAGING_PREFIX = "staging.setkeeper.io/";

  private Labels() {}
}
