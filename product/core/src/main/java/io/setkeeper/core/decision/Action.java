package io.setkeeper.core.decision;

import io.setkeeper.core.stall.MemberCondition;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.users.UserChange;
import java.time.Duration;
import java.time.Instant;

/**
 * A change that one pass makes. Each pass makes at most one, and the next pass starts from a new
 * snapshot.
 */
public sealed interface Action {
  /** Takes the Lease for the set's initiation, or renews it. */
  record TakeLease() implements Action {}

  /**
   * Writes the state ConfigMap. If {@code from} is {@link PersistedState.None}, it is created.
   * Otherwise it is replaced only if it is still {@code from}.
   */
  record WriteRecord(PersistedState from, PersistedState to) implements Action {}

  /**
   * Writes the state ConfigMap again, and then sends {@code replSetInitiate} to this sidecar's
   * mongod. It sends nothing unless the state ConfigMap was still {@code record}.
   */
  record Initiate(PersistedState.Initiating record, ReplicaSetConfig config) implements Action {}

  /**
   * Sends {@code replSetReconfig} to this sidecar's mongod, only if its config is still {@code
   * from}.
   */
  record Reconfig(ReplicaSetConfig from, ReplicaSetConfig to) implements Action {}

  /**
   * Sends {@code replSetReconfig} with {@code force} to this sidecar's mongod, only if its config
   * is still {@code from}. It can lose writes that a majority has acknowledged, so only a person's
   * order leads to it.
   *
   * @param term the election term that the mongod must adopt first; 0 to keep its own. If the two
   *     configs are equal, only the term is raised.
   * @param isFence whether it only keeps the members that a recovery left out from being elected.
   *     Such a config is still safe if it takes effect late, so it is sent without a time limit.
   */
  record ForceReconfig(ReplicaSetConfig from, ReplicaSetConfig to, long term, boolean isFence)
      implements Action {
    public ForceReconfig(ReplicaSetConfig from, ReplicaSetConfig to, long term) {
      this(from, to, term, false);
    }

    public static ForceReconfig fence(ReplicaSetConfig from, ReplicaSetConfig to) {
      return new ForceReconfig(from, to, 0, true);
    }
  }

  /**
   * Sends {@code replSetStepUp} to this sidecar's mongod, which runs for election at once.
   *
   * @param term the term in which this was decided
   */
  record StepUp(long term) implements Action {}

  /** Sends {@code replSetStepDown} to this sidecar's mongod, never with {@code force}. */
  record StepDown() implements Action {}

  /**
   * Sends {@code replSetStepUp} to another pod's mongod, which runs for election at once against
   * this sidecar's stalled primary.
   */
  record FailOver(String successor) implements Action {}

  /**
   * Sends {@code replSetAbortPrimaryCatchUp} to another pod's mongod, which has been elected and
   * waits for the oplog of this sidecar's stalled member. It first gets a moment to finish.
   */
  record AbortCatchUp(String primary) implements Action {}

  /** Fails the restart probe of this pod's mongod, so that the kubelet kills and restarts it. */
  record RestartMongod(MemberCondition reason) implements Action {}

  /**
   * Sends {@code replSetFreeze} to this sidecar's mongod, which then does not run for election for
   * this period. A primary steps down first, by force if necessary.
   *
   * @param period zero to let the mongod run for election again
   * @param until the end of the period, by the sidecar's clock
   */
  record Freeze(Duration period, Instant until) implements Action {}

  /**
   * Sends {@code setFeatureCompatibilityVersion} to this sidecar's mongod, which is the primary. No
   * mongod of an older release can join the set after that.
   */
  record RaiseCompatibility(MongoVersion to) implements Action {}

  /**
   * Changes a declared user or role on this sidecar's mongod, or writes a connection Secret, only
   * if a fresh reading still calls for that.
   */
  record ChangeUser(UserChange change) implements Action {}

  /**
   * Sends a {@link Reconfig}, {@link StepDown} or {@link ChangeUser} to the primary of a
   * migration's source, instead of this sidecar's mongod.
   */
  record OnSource(HostPort primary, Action action) implements Action {}
}
