package io.setkeeper.core.loop;

import io.setkeeper.core.join.Situation;
import io.setkeeper.core.join.SourceMembers;
import io.setkeeper.core.join.SourcePrimary;
import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.reconcile.Fencing;
import io.setkeeper.core.stall.MemberCondition;
import io.setkeeper.core.state.IntendedLag;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The readiness of this sidecar's pod. The pod is ready if the set can do without the next pod.
 *
 * <p>Kubernetes uses nothing else to decide when it may end pods. As soon as this pod is ready, a
 * rolling update replaces the next one, and a disruption budget allows its eviction. So a member
 * that can't join the set, or has no data yet, must not be ready. Otherwise a certificate with a
 * wrong name would replace the whole set, one useless member after the other.
 *
 * <p>Kubernetes also waits for ready pods before it creates new ones, and a set that waits for its
 * members must get them. So a member is reported as not ready only if the set works without it, and
 * all pods after it exist:
 *
 * <pre>
 *   the set                                          this member             ready
 *   is new, or starts after all of it was off        in any state            yes
 *   lost its majority                                in any state            yes
 *   is between two primaries, for 30 s at most       in any state            as before
 *   lacks a pod that comes after this one            in any state            yes
 *   scales this pod down                             in any state            yes
 *   in any state                                     its pod is terminating  as before
 *   has a primary in another pod                     follows it              yes
 *   has a primary in another pod                     syncs, recovers, lags   no
 *   has a primary in another pod                     can't join              no
 *   has all pods after this one                      its disk has stalled    no
 * </pre>
 *
 * <p>Whether another pod has the primary is read from Kubernetes, where that pod's sidecar has
 * written it. A member that can't join can't ask the other mongods either.
 *
 * <p>A primary outside the StatefulSet counts like one in another pod. The source of a migration
 * never waits for pods, so a joining pod is ready only when it has caught up.
 *
 * <p>A failover leaves a gap between the label of the old primary and that of the new one. A member
 * that was held back before the gap stays held back, or a rolling update would continue in it.
 *
 * @param objection why this pod is not ready; empty if it is
 * @param primarySeen when another pod was last seen as primary
 * @param unreadSince since when the StatefulSet can't be read; empty while it can
 */
public record Readiness(
    Optional<String> objection, Optional<Instant> primarySeen, Optional<Instant> unreadSince) {
  private static final String NO_MEMBER = "this pod's mongod is not a member of the set yet";
  private static final String CUT_OFF =
      "the set has a primary, but this pod's mongod does not reach it";

  /** How long a set may be between two primaries: an election, and the new primary's label. */
  static final Duration FAILOVER = Duration.ofSeconds(30);

  /**
   * How long the previous answer holds while the StatefulSet can't be read. After that, the pod is
   * reported as ready, because nothing is known against it.
   */
  static final Duration LONGEST_UNREAD = Duration.ofSeconds(15);

  /** The readiness before the first pass, with what the sidecar waits for. */
  public static Readiness waitingFor(String what) {
    return new Readiness(Optional.of(what), Optional.empty(), Optional.empty());
  }

  /**
   * The readiness after a pass.
   *
   * @param allowedLag how far a member may lag behind the primary
   * @param now by a clock that nobody sets
   */
  public Readiness after(Snapshot snapshot, Duration allowedLag, Instant now) {
    return switch (snapshot.statefulSet()) {
      case StatefulSetView.Unknown unknown -> unread(now);
      case StatefulSetView.Absent absent -> with(Optional.empty());
      case StatefulSetView.Known set -> after(snapshot, set, allowedLag, now);
    };
  }

  private Readiness unread(Instant now) {
    Instant since = unreadSince.orElse(now);
    boolean isLong = now.isAfter(since.plus(LONGEST_UNREAD));
    return new Readiness(isLong ? Optional.empty() : objection, primarySeen, Optional.of(since));
  }

  /**
   * The previous answer holds while the pod terminates, because its node may end the pod while a
   * rolling update waits for it.
   */
  private Readiness after(
      Snapshot snapshot, StatefulSetView.Known set, Duration allowedLag, Instant now) {
    if (snapshot.selfPod().filter(Pod::terminating).isPresent()) {
      return with(objection);
    }
    if (isSpareArbiter(snapshot, set)) {
      return with(Optional.empty());
    }
    // A fenced or disconnected standby needs all its pods: any of them may have the last writes.
    boolean isCutOff =
        Situation.of(snapshot).mayHaveLastWrites()
            && (snapshot.ownMongod() instanceof Mongod.Removed
                || (snapshot.ownMongod() instanceof Mongod.InSet own
                    && own.state().readable()
                    && own.primary().isEmpty()));
    if (isJoining(snapshot, set) && (!isCutOff || isNeeded(snapshot, set))) {
      return with(objectionOfMember(snapshot, allowedLag));
    }
    if (!isNeeded(snapshot, set)) {
      return with(Optional.empty());
    }
    Optional<MemberCondition> stall = snapshot.selfPod().flatMap(Pod::condition);
    if (stall.filter(it -> it.kind() == MemberCondition.Kind.DISK_STALLED).isPresent()) {
      return with(stall.map(it -> it.kind().cause()));
    }
    boolean hasPrimary =
        snapshot.pods().stream().anyMatch(p -> p.isPrimary() && !p.name().equals(snapshot.self()))
            || SourceMembers.primarySeenBy(snapshot, snapshot.ownMongod()).isPresent()
            || SourcePrimary.of(snapshot).isPresent();
    if (hasPrimary) {
      return new Readiness(
          objectionOfMember(snapshot, allowedLag), Optional.of(now), Optional.empty());
    }
    boolean isFailover = primarySeen.filter(at -> now.isBefore(at.plus(FAILOVER))).isPresent();
    boolean leads = snapshot.ownMongod() instanceof Mongod.InSet in && in.writable();
    return with(isFailover && !leads ? objection : Optional.empty());
  }

  private Readiness with(Optional<String> reason) {
    return new Readiness(reason, primarySeen, Optional.empty());
  }

  /** Whether this pod is to replicate from a source that does not depend on it. */
  private static boolean isJoining(Snapshot snapshot, StatefulSetView.Known set) {
    return snapshot.join().filter(Join::isPassive).isPresent()
        && !(snapshot.ownMongod() instanceof Mongod.InSet own
            && own.self().filter(Member::voting).isPresent())
        && snapshot.selfPod().filter(pod -> set.wants(pod.ordinal())).isPresent();
  }

  /** Whether this pod is an arbiter, which is added only after a migration's take-over. */
  private static boolean isSpareArbiter(Snapshot snapshot, StatefulSetView.Known set) {
    return snapshot.join().isPresent()
        && !(snapshot.ownMongod() instanceof Mongod.InSet)
        && snapshot
            .selfPod()
            .filter(pod -> set.annotations().member(pod.ordinal()).arbiter())
            .isPresent();
  }

  /** Whether this pod stays, and Kubernetes has no pod to create after it. */
  private static boolean isNeeded(Snapshot snapshot, StatefulSetView.Known set) {
    Optional<Pod> self = snapshot.selfPod();
    return self.isPresent()
        && !set.removesAllPods()
        && set.wants(self.get().ordinal())
        && IntStream.range(self.get().ordinal() + 1, set.firstOrdinal() + set.replicas())
            .allMatch(ordinal -> snapshot.pod(ordinal).isPresent());
  }

  private static Optional<String> objectionOfMember(Snapshot snapshot, Duration allowedLag) {
    return switch (snapshot.ownMongod()) {
      case Mongod.Unknown(String why, boolean refused, _) ->
          Optional.of("the set has a primary, but this pod's mongod does not answer: " + why);
      case Mongod.Uninitiated uninitiated -> Optional.of(NO_MEMBER);
      case Mongod.Removed removed -> Optional.of(NO_MEMBER);
      case Mongod.InSet in when Fencing.isReplaced(snapshot, in.config()) ->
          Optional.of("this member has a config that the set has replaced");
      case Mongod.InSet in -> objection(in, snapshot, allowedLag);
    };
  }

  private static Optional<String> objection(
      Mongod.InSet own, Snapshot snapshot, Duration allowedLag) {
    if (own.state() == MemberState.PRIMARY) {
      return Optional.empty();
    }
    boolean isArbiter = own.state() == MemberState.ARBITER; // it has no data that could lag
    if (own.state() != MemberState.SECONDARY && !isArbiter) {
      // mongod also reports RECOVERING if all other members reject its key.
      boolean isCutOff =
          own.state() == MemberState.RECOVERING && own.primary().isEmpty() && !own.seesMajority();
      return Optional.of(isCutOff ? CUT_OFF : "this member is " + own.state());
    }
    if (own.peer(own.selfId()).filter(PeerView::stalled).isPresent()) {
      return Optional.of("this member makes no write durable");
    }
    Optional<Member> primary = own.primary();
    if (primary.isEmpty()) {
      return own.seesMajority()
          ? Optional.empty() // an election is in progress
          : Optional.of(CUT_OFF);
    }
    Optional<PeerView> seen = own.peer(primary.get().id());
    if (seen.filter(p -> !Quorum.sendsHeartbeats(p, own)).isPresent()) {
      return Optional.of("the set has a primary that can't reach this pod's mongod");
    }
    long behind = own.secondsBehindPrimary().orElse(0);
    long delay =
        own.self()
            .map(it ->
                IntendedLag.of(it, snapshot.selfPod(), snapshot.pods(), own.applied(), own.term()))
            .orElse(0L);
    return !isArbiter && behind > allowedLag.toSeconds() + delay
        ? Optional.of("this member is %d s behind the primary".formatted(behind))
        : Optional.empty();
  }
}
