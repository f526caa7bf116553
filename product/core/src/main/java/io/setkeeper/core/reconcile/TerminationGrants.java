package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.loop.PreStopWait;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.quorum.MemberPods;
import io.setkeeper.core.state.Durations;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rule that lets members whose pods are replaced end one after the other.
 *
 * <p>Each sidecar decides for its own member whether the others are a majority without it ({@link
 * PreStopCheck}). Two sidecars that decide at the same moment would count on each other's members:
 *
 * <pre>
 *   {0* 1 2}, the pods 1 and 2 are deleted → both mongods end: 0 has no majority
 * </pre>
 *
 * <p>So a sidecar writes into the state ConfigMap that its mongod may end, before it lets the
 * mongod end. From then on, all others count this member as unavailable. When the member is back,
 * its sidecar removes the entry.
 *
 * <p>Why this is safe: the state ConfigMap is replaced only if it is still the one that the
 * decision was based on. If two sidecars write at the same moment, one write is refused. That
 * sidecar decides again, and now the other member is unavailable. The entry outlives the sidecar
 * that wrote it.
 *
 * <p>Pods that are deleted "at once" are deleted one by one, in any order. The lowest ordinal must
 * end first, because a StatefulSet recreates no pod while one with a lower ordinal terminates:
 *
 * <pre>
 *   {0* 1 2}, pod 2 is deleted and ends, pod 1 is deleted → 1 waits for 2, and 2 for the end of 1
 * </pre>
 *
 * <p>So a sidecar first waits a moment for the deletion of lower ordinals. This only delays the
 * entry, and the set accepts writes meanwhile.
 *
 * <p>Without the API server, the state ConfigMap can't be written. Then only the state that the
 * members themselves report counts ({@link PreStopWait}). The same is true in a paused set, and in
 * a set without a state ConfigMap.
 */
final class TerminationGrants {
  private static final String RULE = "one-departure-at-a-time";

  /** Deletions within this time of each other count as one. */
  private static final Duration AT_ONCE = Duration.ofSeconds(2);

  private TerminationGrants() {}

  /**
   * What a member's sidecar does about its entry in the state ConfigMap; empty if nothing is due.
   */
  static Optional<Decision> decide(Snapshot snapshot, Mongod.InSet own, Instant now) {
    Optional<Pod> self = snapshot.selfPod();
    if (!(snapshot.record() instanceof PersistedState.Initiated record) || self.isEmpty()) {
      return Optional.empty();
    }
    boolean isRecorded = record.departures().contains(snapshot.self());
    if (self.get().terminating()) {
      if (isRecorded
          || !(PreStopCheck.answer(snapshot) instanceof PreStopCheck.Granted(String why))) {
        return Optional.empty();
      }
      return Optional.of(
          lowerOrdinalMayFollow(snapshot, self.get(), now)
              ? new Decision.Wait(
                  Reason.of(
                      RULE,
                      "Waiting a moment for the deletion of other pods",
                      "if a pod with a lower ordinal is deleted too, it must stop first"))
              : write(
                  record, record.departing(snapshot.self()), "Allowing this mongod to stop", why));
    }
    return isRecorded && isBack(own)
        ? Optional.of(
            write(
                record,
                record.returned(snapshot.self()),
                "Recording that this member is back",
                "it follows a primary again, so another member may stop"))
        : Optional.empty();
  }

  /**
   * Whether the deletion of a pod with a lower ordinal may still be on its way. The wait takes at
   * most half of the hook's time, so that a short grace period leaves time for the entry.
   */
  private static boolean lowerOrdinalMayFollow(Snapshot snapshot, Pod self, Instant now) {
    Duration half = PreStopCheck.timeout(self.grace().orElseThrow()).dividedBy(2);
    Duration wait = Durations.shorter(half, AT_ONCE);
    return snapshot.memory().terminatesForLessThan(wait, now)
        && snapshot.pods().stream().anyMatch(p -> p.ordinal() < self.ordinal() && !p.terminating());
  }

  private static boolean isBack(Mongod.InSet own) {
    return own.primary().isPresent() && (own.state().readable() || isArbiter(own));
  }

  private static boolean isArbiter(Mongod.InSet own) {
    return own.self().filter(Member::arbiterOnly).isPresent();
  }

  private static Decision write(
      PersistedState.Initiated from, PersistedState.Initiated to, String what, String why) {
    return new Decision.Act(new Action.WriteRecord(from, to), Reason.of(RULE, what, why));
  }

  /**
   * Whether this pod's mongod may end only after that is in the state ConfigMap, and it is not
   * there yet.
   */
  static boolean mustBeRecorded(Snapshot snapshot, Mongod.InSet own) {
    return isRecordWritten(snapshot)
        && snapshot.record() instanceof PersistedState.Initiated record
        && record.isOf(own.config())
        && !record.departures().contains(snapshot.self());
  }

  /**
   * Whether the state ConfigMap says that the member's mongod may end, or has ended and is not back
   * yet.
   */
  static boolean isRecorded(Snapshot snapshot, ReplicaSetConfig config, Member member) {
    return recordedPods(snapshot).anyMatch(pod -> isPodOf(snapshot, config, member, pod));
  }

  /**
   * The number of other pods in the state ConfigMap that can't be matched with a member. In a set
   * that is named by IPs, a pod that is gone has none.
   */
  static long unmatchedPods(Snapshot snapshot, ReplicaSetConfig config) {
    return recordedPods(snapshot)
        .filter(pod -> !pod.equals(snapshot.self()) && !isScaledDown(snapshot, pod))
        .filter(pod -> config.members().stream().noneMatch(m -> isPodOf(snapshot, config, m, pod)))
        .count();
  }

  private static Stream<String> recordedPods(Snapshot snapshot) {
    return isRecordWritten(snapshot) && snapshot.record() instanceof PersistedState.Initiated record
        ? record.departures().stream()
        : Stream.empty();
  }

  private static boolean isScaledDown(Snapshot snapshot, String pod) {
    return snapshot.statefulSet() instanceof StatefulSetView.Known set
        && set.ordinalOf(new HostPort(pod, HostPort.DEFAULT_PORT)).stream()
            .anyMatch(set::scalesDown);
  }

  private static boolean isPodOf(
      Snapshot snapshot, ReplicaSetConfig config, Member member, String pod) {
    return MemberPods.of(snapshot, config, member)
        .map(it -> it.name().equals(pod))
        .orElseGet(() -> MemberNames.isPod(snapshot, member, pod));
  }

  /** Whether the sidecars write the state ConfigMap. */
  private static boolean isRecordWritten(Snapshot snapshot) {
    return snapshot.statefulSet() instanceof StatefulSetView.Known set && !set.paused();
  }
}
