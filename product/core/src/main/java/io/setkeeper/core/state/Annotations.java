package io.setkeeper.core.state;

/**
 * The keys of the annotations that people write on the StatefulSet. {@link AnnotationSpec} has
 * their values.
 */
public final class Annotations {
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

  /** The order to continue with one survivor: see {@link RecoveryRequest}. */
  public static final String RECOVER_FROM = "setkeeper.io/recover-from";

  /**
   * The order to form a new set when no volume has the recorded set any more. The value is {@link
   * PersistedState#identity}, which the sidecar prints when it refuses to initiate.
   */
  public static final String START_AFRESH = "setkeeper.io/start-afresh";

  /** The order to remove members that are not pods: {@code host:port[,host:port...]}. */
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

  /** The members' addresses for clients outside the cluster: see {@link ExternalAccess}. */
  public static final String EXTERNAL = "setkeeper.io/external";

  /**
   * The members' hosts in the config, as an {@link AddressPattern}, in place of the pods' DNS
   * names.
   */
  public static final String MEMBER_NAMES = "names.setkeeper.io/members";

  /** Members of a running replica set that the pods join: {@code host:port[,host:port...]}. */
  public static final String JOIN_SEEDS = "join.setkeeper.io/seeds";

  /** The {@code replicaSetId} of the set to join. Without it, the seeds are asked. */
  public static final String JOIN_ID = "join.setkeeper.io/replica-set-id";

  /** The workload of the set to join, as {@code NAMESPACE/KIND/NAME}. Only commands read it. */
  public static final String JOIN_SOURCE = "join.setkeeper.io/source";

  /** The requested {@link Join.Phase}. Without it, the recorded phase stays. */
  public static final String JOIN_PHASE = "join.setkeeper.io/phase";

  /**
   * The request to add pods again that the source keeps removing. Its value is the highest {@code
   * _id} so far, so it applies once.
   */
  public static final String JOIN_RETRY = "join.setkeeper.io/retry";

  private Annotations() {}
}
