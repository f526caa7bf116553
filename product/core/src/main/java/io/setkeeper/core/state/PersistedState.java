package io.setkeeper.core.state;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The set's persisted state: a ConfigMap next to the StatefulSet. It outlives the StatefulSet, as
 * the volumes do. It fences the initiation: only the sidecar that created the persisted state may
 * initiate the set.
 */
public sealed interface PersistedState {
  /**
   * The identity that a request to form a new set must name, so that the request applies to this
   * state and to no later one. It is the {@code replicaSetId}, or the UID of the pod that was about
   * to initiate. It is empty if there is nothing to give up.
   */
  default String identity() {
    return switch (this) {
      case Initiated initiated -> initiated.replicaSetId();
      case Initiating initiating -> initiating.podUid();
      case None none -> "";
      case Unknown unknown -> "";
    };
  }

  /** The persisted state could not be read. */
  record Unknown(String why) implements PersistedState {}

  /** The API server reports that there is no state ConfigMap. */
  record None() implements PersistedState {}

  /**
   * A sidecar was about to initiate the set.
   *
   * @param resourceVersion for the compare-and-set; empty in a state ConfigMap that is to be
   *     created
   * @param pod the pod that initiates the set
   * @param podUid the UID of that pod
   * @param claimUids the UIDs of the set's PVCs when all volumes were found to be empty
   */
  record Initiating(String resourceVersion, String pod, String podUid, List<String> claimUids)
      implements PersistedState {
    public Initiating {
      claimUids = List.copyOf(claimUids);
    }
  }

  /**
   * The set was initiated.
   *
   * @param replicaSetId the identity that mongod gave the set
   * @param highestId the highest {@code _id} that was ever used in the set or reserved
   * @param reserved the reserved {@code _id}s. They are for one reconfig only, whether it has
   *     happened or not.
   * @param orders the recovery orders that were begun, as {@link StartedRecovery#toString} writes
   *     them. A request is recorded before it is carried out.
   * @param oldestVersion the version of a config that a majority had. Every config with a lower
   *     version has been replaced, whatever its term. It is 0 if none was recorded, as in the
   *     persisted state's first format.
   * @param departures the pods whose mongods may end, or have ended, and are not back yet
   * @param join the migration by which the pods have joined the set; empty if they initiated it
   * @param hasSites whether the config of {@code oldestVersion} has an active site and a standby
   */
  @RecordBuilder
  record Initiated(
      String resourceVersion,
      String replicaSetId,
      int highestId,
      Optional<SetApart> reserved,
      List<String> orders,
      long oldestVersion,
      Set<String> departures,
      Optional<Join> join,
      boolean hasSites)
      implements PersistedState, PersistedStateInitiatedBuilder.With {
    public Initiated {
      orders = List.copyOf(orders);
      departures = Set.copyOf(departures);
    }

    /** A state without requests and without reserved {@code _id}s. */
    public Initiated(String resourceVersion, String replicaSetId, int highestId) {
      this(
          resourceVersion,
          replicaSetId,
          highestId,
          Optional.empty(),
          List.of(),
          0,
          Set.of(),
          Optional.empty(),
          false);
    }

    /** The join, unless it has finished. */
    public Optional<Join> unfinishedJoin() {
      return join.filter(it -> it.phase() != Join.Phase.FINISHED);
    }

    /** This record with another state of the migration. */
    public Initiated with(Join other) {
      return withJoin(Optional.of(other));
    }

    /** This record with another highest {@code _id}, and without reserved ones. */
    public Initiated havingUsedIds(int highest) {
      return with().highestId(highest).reserved(Optional.empty()).build();
    }

    /** This record after a majority has installed the config. */
    public Initiated havingCommitted(ReplicaSetConfig config) {
      long version = config.version().version();
      return version < oldestVersion
          ? this
          : withOldestVersion(version).withHasSites(SiteRole.isUsedIn(config));
    }

    /** Whether the config belongs to this set, and a majority has had a newer one. */
    public boolean hasReplaced(ReplicaSetConfig config) {
      return isOf(config) && config.version().version() < oldestVersion;
    }

    /** Whether the config belongs to this set. */
    public boolean isOf(ReplicaSetConfig config) {
      return config.replicaSetId().equals(Optional.of(replicaSetId));
    }

    /** The highest {@code _id} that is not reserved for a reconfig of this base. */
    public int highestIdBefore(ConfigVersion base) {
      return reserved
          .filter(ids -> ids.base().equals(base))
          .map(ids -> ids.firstId() - 1)
          .orElse(highestId);
    }

    /** This record with all {@code _id}s up to this one reserved for a reconfig of this base. */
    public Initiated reserving(int upTo, ConfigVersion base) {
      return with()
          .highestId(Math.max(highestId, upTo))
          .reserved(Optional.of(new SetApart(highestIdBefore(base) + 1, base)))
          .build();
    }

    /** Whether a reconfig of this base may use all {@code _id}s up to this one. */
    public boolean allows(int upTo, ConfigVersion base) {
      return upTo <= highestId && highestIdBefore(base) < highestId;
    }

    /** This record with one more order. */
    public Initiated begun(RecoveryRequest order) {
      List<String> all = new ArrayList<>(orders);
      all.add(StartedRecovery.after(newestKnown(), order).toString());
      return withOrders(all);
    }

    /** This record without the last order, which was not carried out. */
    public Initiated withdrawn() {
      return withOrders(orders.subList(0, orders.size() - 1));
    }

    /** The last order that was begun; empty if there is none. */
    public Optional<StartedRecovery> lastOrder() {
      return orders.isEmpty() ? Optional.empty() : StartedRecovery.parse(orders.getLast());
    }

    /** Whether this order was begun, and no other one after it. */
    public boolean hasBegun(RecoveryRequest order) {
      return lastOrder()
          .filter(last -> last.order().equals(order) && last.oldestVersion() > 0)
          .isPresent();
    }

    private long newestKnown() {
      return Math.max(oldestVersion, lastOrder().map(StartedRecovery::oldestVersion).orElse(0L));
    }

    /** This record after the mongod of this pod got permission to end. */
    public Initiated departing(String pod) {
      Set<String> all = new HashSet<>(departures);
      all.add(pod);
      return withDepartures(all);
    }

    /** This record after the mongod of this pod came back. */
    public Initiated returned(String pod) {
      Set<String> all = new HashSet<>(departures);
      all.remove(pod);
      return withDepartures(all);
    }
  }

  /**
   * The {@code _id}s that are reserved for reconfigs of one config: from the first one up to the
   * persisted state's highest. For a reconfig of any other config they count as used. So a primary
   * that was cut off or suspended, and does not know that it has a successor, can't assign an
   * {@code _id} that the successor has assigned.
   *
   * @param base the config's version, and the term in which the primary that reserves the {@code
   *     _id}s was elected. No two primaries have the same term.
   */
  record SetApart(int firstId, ConfigVersion base) {}
}
