package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.quorum.RemainingVoters;
import io.setkeeper.core.stall.DiskFailovers;
import io.setkeeper.core.stall.MemberCondition;
import io.setkeeper.core.stall.MemberCondition.Kind;
import io.setkeeper.core.stall.StallDetector;
import io.setkeeper.core.stall.StallMemory;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.MongodContainer;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The rule that frees a set from a member that runs, but makes no progress. Only that member's own
 * sidecar applies it, on what its {@link StallDetector} has seen itself.
 *
 * <pre>
 *   its disk has stalled, and it is primary    another member is elected, then mongod is restarted
 *   its disk has stalled, or mongod hangs      mongod is restarted after 30 s
 *   a new primary waits for its oplog          that catch-up is aborted, unless a restart is due
 *   its disk is slow, and it is primary        it steps down after two minutes
 *   its disk is saturated                      nothing: a successor would get the same load
 * </pre>
 *
 * <p>A stalled primary can't step down or shut down: both wait for the disk. It also keeps
 * answering {@code hello}, so drivers keep waiting for their operations. They retry them on the new
 * primary only once SIGKILL has silenced the process (measured).
 *
 * <p>Why this is safe:
 *
 * <ol>
 *   <li><b>No majority-acknowledged write is lost.</b> The successor only runs for election, and
 *       needs a majority of the votes like any candidate. SIGKILL is a crash, which the journal
 *       survives. A catch-up fetches only writes that no majority has. No config changes.
 *   <li><b>The set loses nothing that it needs.</b> Each step requires a majority of the voters
 *       without this member, caught up, and each of them has made a test write durable in this pass
 *       ({@link RemainingVoters}). mongod is restarted only when one of them is primary. A stalled
 *       member passes no such test, so two stalled members never count on each other.
 *   <li><b>A stall of shared storage is only reported.</b> The disks of a pool return one after the
 *       other. So after a pass without such a majority, this member gets the full timeout again.
 *       The limit: if the other disks return before its first timeout ends, there is no such pass.
 *   <li><b>Nothing that is missing causes a restart.</b> The kubelet kills mongod only on the
 *       explicit answer of a running sidecar, and only once for each stall. A sidecar that has lost
 *       the API server does not give that answer, because the set may have been paused.
 *   <li><b>The primary does not move back and forth.</b> A member with a higher priority would take
 *       over again as soon as it has caught up. It stays frozen until its disk has worked for ten
 *       minutes, but only while another primary works and can stay primary. A slow primary steps
 *       down only if a successor can stay. If a disk has become slow with its member's election,
 *       the load is the cause, and a step-down would only move it.
 *   <li><b>A wrong diagnosis does not repeat itself.</b> After two {@link DiskFailovers} within an
 *       hour, the fault probably follows the primary. A slow primary then stays, and a stalled one
 *       gets two minutes, so that a disk that is really lost still does not stop the set for good.
 *       The limit only delays actions, so it can't break the points above.
 * </ol>
 */
public final class StallRecovery {
  public static final String RULE = "recover-from-stall";

  /** The rule's name while it only keeps a member from a priority takeover. */
  public static final String PROBATION = "no-takeover-after-stall";

  private static final Duration SLOW_FOR = Duration.ofMinutes(2);

  /** How long a stall must last for a failover beyond the limit. */
  public static final Duration STALL_BEYOND_LIMIT = Duration.ofMinutes(2);

  /** How long the other disks must have been fast in every pass. */
  private static final Duration OTHERS_FAST_FOR = Duration.ofSeconds(30);

  /** The longest journal sync of a working disk. A test write waits little longer. */
  private static final Duration WORKING_SYNC = Duration.ofSeconds(1);

  private static final int TIMES_FASTER = 10;

  /** The time in which a new primary receives its load, and for how long that excuses its disk. */
  private static final Duration LOAD_ARRIVES = Duration.ofSeconds(30);

  private static final Duration LOAD_EXCUSES = Duration.ofHours(1);
  private static final Duration PROBATION_TIME = Duration.ofMinutes(10);

  /** The member is electable again this long after its sidecar has stopped. */
  private static final Duration FREEZE = Duration.ofMinutes(1);

  private StallRecovery() {}

  /** A pod's condition if the rule may act on it. Its sidecar must then ask the other mongods. */
  public static Optional<MemberCondition> fault(Optional<Pod> pod) {
    return pod.flatMap(Pod::condition)
        .filter(it ->
            switch (it.kind()) {
              case DISK_STALLED, NOT_RESPONDING, DISK_SLOW -> true;
              case LOCKED, DISK_FULL, NO_CONNECTIONS, DISK_SATURATED -> false;
            });
  }

  /** The pods whose mongods must make a test write for this pass. Usually there are none. */
  public static List<Pod> podsToTest(Snapshot snapshot) {

    return fault(snapshot.selfPod())
        .filter(_ -> acts(snapshot))
        .flatMap(
            it -> RemainingVoters.of(snapshot, it.since()).map(all -> all.podsToTest(isSlow(it))))
        .orElse(List.of());
  }

  /** Whether a member's sidecar is about to replace it, for which it needs the other voters. */
  public static boolean isToBeReplaced(Snapshot snapshot, Member member) {
    return acts(snapshot)
        && fault(snapshot.pod(member.host())).filter(MemberCondition::isStall).isPresent();
  }

  private static boolean acts(Snapshot snapshot) {
    return snapshot.statefulSet() instanceof StatefulSetView.Known set
        && !set.paused()
        && set.annotations().stallTimeout().acts();
  }

  /** The memory of stalls after this snapshot. */
  public static StallMemory remember(StallMemory before, Snapshot snapshot, Instant now) {
    Optional<MemberCondition> fault = fault(snapshot.selfPod());
    Optional<RemainingVoters> others = fault.flatMap(it -> working(snapshot, it));
    List<Instant> published =
        snapshot.pods().stream().flatMap(it -> it.diskFailovers().times().stream()).toList();
    StallMemory current =
        before
            .havingHeld(before.heldUntil().filter(now::isBefore))
            .withFailovers(before.failovers().and(published, now));
    StallMemory memory =
        fault.isEmpty()
            ? current
            : current.havingFault(others.filter(RemainingVoters::isMajority).isPresent(), now);
    if (others.filter(RemainingVoters::seeSelfAsPrimary).isPresent()) {
      return memory.havingRole(true, now);
    }
    return snapshot.ownMongod() instanceof Mongod.InSet own && own.state().readable()
        ? memory.havingRole(own.state() == MemberState.PRIMARY, now)
        : memory.havingHeld(Optional.empty()); // a restarted mongod is not frozen
  }

  /** The next step; empty if this member works, or nothing is due for its slow disk. */
  static Optional<Decision> decide(
      Snapshot snapshot, StatefulSetView.Known set, Policy policy, Instant now) {
    return fault(snapshot.selfPod())
        .flatMap(it ->
            isSlow(it) ? slow(snapshot, set, policy, it, now) : stalled(snapshot, set, it, now));
  }

  private static Optional<Decision> stalled(
      Snapshot snapshot, StatefulSetView.Known set, MemberCondition stall, Instant now) {
    Pod self = snapshot.selfPod().orElseThrow();
    Optional<RemainingVoters> others = working(snapshot, stall);
    boolean leads = others.filter(RemainingVoters::seeSelfAsPrimary).isPresent();
    boolean isSyncing = snapshot.ownMongod() instanceof Mongod.InSet in && !in.state().readable();
    Optional<Pod> blocked = others.flatMap(RemainingVoters::primaryWaitingForSelf);
    if (isSyncing || (self.terminating() && !leads && blocked.isEmpty())) {
      return Optional.empty();
    }
    String why = "%s: %s".formatted(self.name(), stall.kind().cause());
    if (!set.annotations().stallTimeout().acts()) {
      return waits(
          "Only reporting the stall, as %s says".formatted(Annotations.STALL_TIMEOUT),
          why + "; that annotation is off or invalid");
    }
    if (others.filter(RemainingVoters::isMajority).isEmpty()
        || wasNeededWithin(snapshot, others.get().stallTimeout(set), now)) {
      return waits(
          "Waiting for a working majority without " + self.name(),
          why + "; a failover or a restart helps only if the other members' disks work");
    }
    // If only its sidecar gets no answer, the member still serves the set.
    if (stall.kind() == Kind.NOT_RESPONDING && others.get().hearSelf()) {
      return waits(
          "Not restarting %s, which still answers heartbeats".formatted(self.name()),
          why + " to its sidecar");
    }
    if (others.get().primary().isPresent()) {
      Decision restart = restart(snapshot, self, stall, why, now);
      boolean restarts = restart instanceof Decision.Act && !self.terminating();
      return Optional.of(
          blocked.isPresent() && !restarts ? abortCatchUp(blocked.get().name(), why) : restart);
    }
    if (leads
        && snapshot.memory().stalls().failovers().limit(stall)
        && now.isBefore(stall.since().plus(STALL_BEYOND_LIMIT))) {
      return waits(
          "Delaying the failover until the stall has lasted two minutes",
          why + "; " + DiskFailovers.LIMIT_TEXT);
    }
    return others
        .get()
        .successor(snapshot.memory().stalls().elections())
        .filter(_ -> leads)
        .map(successor -> failOver(successor.name(), why))
        .or(() ->
            waits(
                "Waiting for another member to become primary",
                leads
                    ? why
                        + "; no other member can be elected without an arbiter, which does not vote against a primary that answers"
                    : why));
  }

  private static Decision failOver(String name, String why) {
    return new Decision.Act(
        new Action.FailOver(name),
        Reason.of(RULE, "Failing over to " + name, why + "; a majority works without it"));
  }

  /** A member can also win without a request, and then waits while this one answers heartbeats. */
  private static Decision abortCatchUp(String primary, String why) {
    return new Decision.Act(
        new Action.AbortCatchUp(primary),
        Reason.of(
            RULE,
            "Aborting the catch-up of " + primary,
            why + "; the new primary waits for writes that no working member has"));
  }

  /** Clients wait for a former primary. A short stall of a secondary is not worth a restart. */
  private static Decision restart(
      Snapshot snapshot, Pod self, MemberCondition stall, String why, Instant now) {
    StallMemory memory = snapshot.memory().stalls();
    if (memory.restartedFor().equals(Optional.of(stall))) {
      return waiting(
          "Waiting for the mongod of %s to exit".formatted(self.name()),
          why
              + "; it was killed, but a process that waits for its disk exits only when that responds");
    }
    if (self.mongod().filter(MongodContainer::losesData).isPresent()) {
      return waiting(
          "Not restarting %s, because that would erase its data".formatted(self.name()),
          why + "; its volume is mounted above the data directory, as setkeeper status explains");
    }
    if (self.mongod().filter(MongodContainer::hasRestartProbe).isEmpty()) {
      return waiting(
          "Not restarting %s without the restart probe".formatted(self.name()),
          why + "; setkeeper modernize adds that probe to its container");
    }
    boolean wasPrimary = memory.primaryAt().filter(it -> !it.isBefore(stall.since())).isPresent();
    if (!wasPrimary && now.isBefore(stall.since().plus(StallDetector.HUNG_AFTER))) {
      return waiting("Waiting before %s is restarted".formatted(self.name()), why);
    }
    return new Decision.Act(
        new Action.RestartMongod(stall),
        Reason.of(
            RULE,
            "Restarting the mongod of " + self.name(),
            why + "; another member is primary, and a majority works without it"));
  }

  private static Optional<Decision> slow(
      Snapshot snapshot,
      StatefulSetView.Known set,
      Policy policy,
      MemberCondition slow,
      Instant now) {
    boolean cameWithTheLoad =
        snapshot
            .memory()
            .stalls()
            .primarySince()
            .filter(it -> Duration.between(it, slow.since()).abs().compareTo(LOAD_ARRIVES) <= 0)
            .filter(it -> now.isBefore(it.plus(LOAD_EXCUSES)))
            .isPresent();
    boolean isDue =
        snapshot.ownMongod() instanceof Mongod.InSet own
            && own.writable()
            && set.annotations().stallTimeout().acts()
            && !cameWithTheLoad
            && !snapshot.memory().stalls().failovers().limit(slow)
            && !now.isBefore(slow.since().plus(SLOW_FOR))
            && !wasNeededWithin(snapshot, OTHERS_FAST_FOR, now)
            && ElectableSecondaries.hasSuccessor(
                new PrimaryView(snapshot, set, own, policy), StallRecovery::isOwnCandidate);
    return working(snapshot, slow)
        .filter(others -> isDue && others.isMajority() && others.successor(0).isPresent())
        .map(_ ->
            new Decision.Act(
                new Action.StepDown(),
                Reason.of(
                    RULE,
                    "Stepping down from a slow disk",
                    "for two minutes, the journal syncs of %s took at least ten times as long as those of a majority"
                        .formatted(snapshot.self()))));
  }

  /**
   * Freezes or releases a secondary whose priority would make it primary again. It waits while the
   * freeze lasts.
   */
  static Optional<Decision> probation(
      Snapshot snapshot, StatefulSetView.Known set, Policy policy, Instant now) {
    if (!(snapshot.ownMongod() instanceof Mongod.InSet own)
        || own.state() != MemberState.SECONDARY) {
      return Optional.empty();
    }
    StallMemory memory = snapshot.memory().stalls();
    boolean isHeld =
        memory.replaceableAt().filter(it -> now.isBefore(it.plus(PROBATION_TIME))).isPresent()
            && set.annotations().stallTimeout().acts()
            && own.primary().filter(it -> outranksWorkingPrimary(snapshot, own, it)).isPresent()
            && !isNeededAsSuccessor(new PrimaryView(snapshot, set, own, policy));
    if (isHeld) {
      Reason reason =
          Reason.of(
              PROBATION,
              "Keeping %s from taking over by its priority".formatted(snapshot.self()),
              "it stalled or was slow less than ten minutes ago, and another primary works");
      if (memory.heldUntil().filter(now.plus(FREEZE.dividedBy(2))::isBefore).isEmpty()) {
        return Optional.of(new Decision.Act(new Action.Freeze(FREEZE, now.plus(FREEZE)), reason));
      }
      return Optional.of(new Decision.Wait(reason));
    }
    // Fencing has its own reasons for a freeze, and ends it itself.
    boolean isFenced = snapshot.memory().frozenUntil().filter(now::isBefore).isPresent();
    Reason release =
        Reason.of(
            PROBATION,
            "Letting %s run for election again".formatted(snapshot.self()),
            "its disk has worked for ten minutes, or the set needs another primary");
    return memory
        .heldUntil()
        .filter(it -> now.isBefore(it) && !isFenced)
        .map(_ -> new Decision.Act(new Action.Freeze(Duration.ZERO, now), release));
  }

  /** Whether this member would take over by its priority, from a primary that works and stays. */
  private static boolean outranksWorkingPrimary(
      Snapshot snapshot, Mongod.InSet own, Member primary) {
    return own.self().filter(self -> self.priority() > primary.priority()).isPresent()
        && snapshot
            .pod(primary.host())
            .filter(pod -> pod.terminating() || fault(Optional.of(pod)).isPresent())
            .isEmpty();
  }

  /**
   * Whether the primary must step down, and this secondary could stay in its place. A frozen member
   * can't take over, so each attempt to step down would block writes in vain.
   */
  private static boolean isNeededAsSuccessor(PrimaryView view) {
    return view.own().primary().filter(it -> !isOwnCandidate(view, it)).isPresent()
        && view.own().self().filter(it -> isOwnCandidate(view, it)).isPresent();
  }

  /**
   * Whether a member is ours, and could stay primary. The members of a migration's source or of
   * another site are electable beside these pods only while the votes move.
   */
  private static boolean isOwnCandidate(PrimaryView view, Member member) {
    return !view.isOfOtherSite(member)
        && !view.sourceMembers().contains(member)
        && ElectableSecondaries.canStayPrimary(view, member);
  }

  /** The other voters whose test writes were fast enough to do without this member. */
  private static Optional<RemainingVoters> working(Snapshot snapshot, MemberCondition fault) {
    Duration longest =
        isSlow(fault)
            ? snapshot
                .journalSyncs()
                .getOrDefault(snapshot.self(), WORKING_SYNC)
                .dividedBy(TIMES_FASTER)
            : WORKING_SYNC;
    return RemainingVoters.of(snapshot, fault.since()).map(it -> it.fasterThan(longest));
  }

  private static boolean wasNeededWithin(Snapshot snapshot, Duration time, Instant now) {
    return snapshot.memory().stalls().neededAt().filter(now.minus(time)::isBefore).isPresent();
  }

  private static boolean isSlow(MemberCondition condition) {
    return condition.kind() == Kind.DISK_SLOW;
  }

  private static Optional<Decision> waits(String what, String why) {
    return Optional.of(waiting(what, why));
  }

  private static Decision waiting(String what, String why) {
    return new Decision.Wait(Reason.of(RULE, what, why));
  }
}
