package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.quorum.ElectionCandidates;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The rule that starts an election at once, instead of after the election timeout, when there is
 * nothing to wait for:
 *
 * <ul>
 *   <li>The set was just initiated, and every voter follows. (Recorded: the first primary takes 11
 *       s, and 3 s if a member is asked to run for election.)
 *   <li>The process of the last primary is known to be gone: its address refuses the sidecar's
 *       connections, <em>and</em> the heartbeats of the sidecar's mongod to it fail. (Recorded:
 *       writes continue after 1.1 s.) A silent primary may be alive behind a broken network, so it
 *       is left to MongoDB ({@link QuickFailover}).
 *   <li>The last primary itself reports that it is no longer primary, because it was restarted or
 *       stepped down, and no other member has taken over within a second. (At a step-down, the
 *       primary asks a successor to run for election, and that must not be disturbed.)
 *   <li>The whole set was restarted: this sidecar has never seen a primary, and every voter reports
 *       itself as SECONDARY.
 * </ul>
 *
 * <p>The most up-to-date member that answers runs for election; among equals, the one with the
 * lowest ordinal. So a write that only one member has is not lost. Each sidecar works this out by
 * itself, and asks only its own mongod. The election can still be lost: a voter has received more
 * since the dry run, or has voted for another member. That raises the term. If a second in the new
 * term has brought no winner, the next equally up-to-date member runs, until each one had its turn.
 * The former primary is the last.
 *
 * <p>Why this is safe: to run for election is only to be a candidate. The member needs a majority
 * of the votes, as in every election, so no write that a majority has acknowledged is lost. A wrong
 * guess costs as much as any failover. Each sidecar asks once per term, and after as many lost
 * elections as there are candidates none asks any more. So two sidecars that disagree can't keep
 * the set from electing a primary.
 */
final class ElectionTrigger {
  private static final Duration SUCCESSOR_TIME = Duration.ofSeconds(1);
  private static final String RULE = "stand-where-waiting-is-needless";

  private ElectionTrigger() {}

  static Optional<Decision> decide(Snapshot snapshot, Mongod.InSet own, Instant now) {
    if (own.primary().isPresent() || !mayRun(snapshot, own)) {
      return Optional.empty();
    }
    return justInitiated(snapshot, own)
        .or(() -> primaryIsGone(snapshot, own, now))
        .or(() -> primarySteppedDown(snapshot, own, now))
        .or(() -> wholeSetRestarted(snapshot, own))
        .flatMap(why -> byTheMostUpToDate(snapshot, own, why));
  }

  private static boolean mayRun(Snapshot snapshot, Mongod.InSet own) {
    return own.state() == MemberState.SECONDARY
        && own.self().filter(m -> m.voting() && m.priority() > 0).isPresent()
        && snapshot.selfPod().filter(Pod::terminating).isEmpty()
        && snapshot.otherMembers(own).noneMatch(other -> isPrimarySince(own, other))
        && !snapshot.memory().ranInTerm().equals(OptionalLong.of(own.term()));
  }

  /**
   * Whether the other mongod reports itself as primary. This sidecar's mongod may not know that
   * yet.
   */
  private static boolean isPrimarySince(Mongod.InSet own, Mongod.InSet other) {
    return other.state() == MemberState.PRIMARY && other.term() >= own.term();
  }

  private static Optional<String> justInitiated(Snapshot snapshot, Mongod.InSet own) {
    boolean here =
        snapshot.record() instanceof PersistedState.Initiating record
            && record.pod().equals(snapshot.self());
    return here && own.term() <= 0 && own.config().voters().stream().allMatch(v -> follows(own, v))
        ? Optional.of(
            "the set was just initiated, every voter follows, and there was no primary yet")
        : Optional.empty();
  }

  private static boolean follows(Mongod.InSet own, Member voter) {
    return own.peer(voter.id())
        .filter(PeerView::healthy)
        .map(PeerView::state)
        .filter(state -> state == MemberState.SECONDARY || state == MemberState.ARBITER)
        .isPresent();
  }

  private static Optional<String> primaryIsGone(Snapshot snapshot, Mongod.InSet own, Instant now) {
    return lastPrimary(snapshot, own)
        .filter(last -> isTheLatest(last, snapshot, own, now))
        .filter(last -> own.peer(last.id()).filter(PeerView::healthy).isEmpty())
        .flatMap(last -> snapshot.pod(last.host()))
        .filter(pod ->
            snapshot.mongod(pod.name()) instanceof Mongod.Unknown unknown && unknown.refused())
        .map(pod ->
            "the primary's process is gone: %s refuses connections, and heartbeats to it fail"
                .formatted(pod.name()));
  }

  private static Optional<String> primarySteppedDown(
      Snapshot snapshot, Mongod.InSet own, Instant now) {
    return lastPrimary(snapshot, own)
        .filter(last -> isVacant(snapshot, own, now) && isTheLatest(last, snapshot, own, now))
        .flatMap(last -> snapshot.pod(last.host()))
        .filter(pod -> snapshot.mongod(pod.name()) instanceof Mongod.InSet last && !last.writable())
        .map(pod ->
            pod.name() + " reports that it is no longer primary, and no member has taken over");
  }

  /** Whether this term has had no primary for as long as a successor needs to take over. */
  private static boolean isVacant(Snapshot snapshot, Mongod.InSet own, Instant now) {
    return snapshot
        .memory()
        .vacancy()
        .filter(vacancy -> vacancy.term() == snapshot.latestTerm(own))
        .filter(vacancy -> !now.isBefore(vacancy.since().plus(SUCCESSOR_TIME)))
        .isPresent();
  }

  /**
   * The last primary that this sidecar's mongod saw, if that was another member. It can be this
   * member itself if a later election, which another member lost, has ended its term.
   */
  private static Optional<Member> lastPrimary(Snapshot snapshot, Mongod.InSet own) {
    return snapshot
        .memory()
        .lastPrimary()
        .filter(seen -> seen.id() != own.selfId() || lostElections(snapshot, own) > 0)
        .flatMap(seen -> own.config().member(seen.id()));
  }

  /**
   * Whether no other member can have been primary after this one. That is certain in its own term.
   * Later, a second after the term rose, every other voter must report itself as SECONDARY.
   */
  private static boolean isTheLatest(
      Member last, Snapshot snapshot, Mongod.InSet own, Instant now) {
    long lost = lostElections(snapshot, own);
    return lost == 0
        || (lost > 0
            && lost < candidates(snapshot, own).ranked().size()
            && isVacant(snapshot, own, now)
            && own.config().voters().stream()
                .filter(v -> v.id() != last.id() && !v.arbiterOnly())
                .allMatch(v -> ElectionCandidates.answer(snapshot, own, v).isPresent()));
  }

  /**
   * The number of elections that were lost since a primary was seen: each one raised the term. It
   * counts the terms of all members that answer. So the sidecars agree on whose turn it is before
   * heartbeats have spread the term.
   */
  private static long lostElections(Snapshot snapshot, Mongod.InSet own) {
    return snapshot
        .memory()
        .lastPrimary()
        .map(seen -> snapshot.latestTerm(own) - seen.term())
        .orElse(0L);
  }

  private static ElectionCandidates candidates(Snapshot snapshot, Mongod.InSet own) {
    Optional<Member> last = lastPrimary(snapshot, own);
    ElectionCandidates all = ElectionCandidates.of(snapshot, own, last);
    // In its own term, it may have stepped down on purpose.
    return lostElections(snapshot, own) == 0 ? last.map(all::without).orElse(all) : all;
  }

  private static Optional<String> wholeSetRestarted(Snapshot snapshot, Mongod.InSet own) {
    // A mongod that has already run for election may have won, and not be writable yet. While the
    // state ConfigMap says initiating, the set elects its first primary, which is not a restart.
    boolean hasJustStarted =
        snapshot.memory().lastPrimary().isEmpty()
            && snapshot.memory().ranInTerm().isEmpty()
            && snapshot.record() instanceof PersistedState.Initiated;
    return hasJustStarted
            && own.term() > 0
            && own.config().voters().stream()
                .allMatch(v ->
                    follows(own, v)
                        && (v.arbiterOnly()
                            || ElectionCandidates.answer(snapshot, own, v).isPresent()))
        ? Optional.of("the whole set was restarted, and every voter reports itself as SECONDARY")
        : Optional.empty();
  }

  private static Optional<Decision> byTheMostUpToDate(
      Snapshot snapshot, Mongod.InSet own, String why) {
    if (!own.seesMajority()) {
      return Optional.empty(); // it could not win
    }
    Member best = candidates(snapshot, own).next(lostElections(snapshot, own));
    if (best.id() != own.selfId()) {
      return Optional.of(
          new Decision.Wait(
              Reason.of(
                  RULE,
                  "Waiting for %s to run for election".formatted(MemberNames.of(snapshot, best)),
                  why)));
    }
    return Optional.of(
        new Decision.Act(
            new Action.StepUp(own.term()), Reason.of(RULE, "Running for election", why)));
  }
}
