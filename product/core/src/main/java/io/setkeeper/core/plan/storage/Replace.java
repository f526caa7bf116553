package io.setkeeper.core.plan.storage;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.storage.ReplaceState.Stage;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The plan that gives one member a new volume, also if its node is dead:
 *
 * <pre>
 *   {0* 1 2} → {0* 1 | 2}, the volume and the pod of 2 are deleted, 2 syncs → {0* 1 2}
 * </pre>
 *
 * <p>These are the steps of {@link Resize}, but they can't wait for a healthy set. They need a
 * writable primary, other healthy voters with data that are a majority by themselves, and no other
 * member that is being replaced or syncs. A voter that is no pod must be healthy, or it could be
 * this pod under a former address. A set with an arbiter is refused: with the arbiter's vote, a
 * member that lacks a write can be elected.
 *
 * <p><em>Why no acknowledged write is lost with the volume.</em> A write may be on 0 and 2 only. So
 * the volume is deleted only when the primary reports the config without the vote of 2 as
 * committed. Then a majority of the remaining voters has that config and every write that was
 * acknowledged before (manual: replSetGetConfig), and later writes don't count on 2. The new mongod
 * is empty while it has no vote. It gets the vote when it reports itself as SECONDARY, and the
 * primary sees it caught up.
 *
 * <p><em>Why the old mongod does not count beside the new one.</em> A pod that is removed without
 * its kubelet may keep running, under the same name and {@code _id}.
 *
 * <ul>
 *   <li>The pod is removed only while no member reaches its mongod or hears from it. Otherwise
 *       members could keep their connections to the old mongod, while others ask the new one for
 *       the same vote. Later connections go by the name, which leads to the new pod.
 *   <li>With its old config, the old mongod can't be elected or have a write acknowledged: every
 *       majority of that config has a member with the committed one, which refuses it.
 *   <li>A node that was off starts no pod that the API server no longer has.
 *   <li>A node that was only cut off ends the pod when it reaches the API server again. Until the
 *       vote is back, nothing that the old mongod reports counts. After that, a primary keeps one
 *       position for each {@code _id}, so the two mongods never are two parts of one majority.
 * </ul>
 *
 * <p><em>The limit.</em> If an old mongod reaches the members again after the vote is back, it can
 * fetch their config and act as the member until its kubelet ends it. MongoDB can't tell the two
 * apart. A write that it acknowledges then is lost if the primary fails before another member has
 * copied it. Only a person can rule that out, by switching the node off, so the command says so.
 *
 * <p>A pod that is removed runs no preStop hook, and needs no entry in the state ConfigMap's
 * departures: its member has no vote. If it has an entry, the sidecar of the new pod removes that.
 */
public final class Replace {
  private Replace() {}

  /** The steps that are left. A member that is not known counts as a voter. */
  public static List<ReplaceStep> left(ReplaceState state) {
    List<ReplaceStep> steps = new ArrayList<>();
    Stage stage = state.stage();
    if (stage != Stage.RENEWED) {
      if (stage == Stage.NOT_BEGUN || state.member().map(Member::voting).orElse(true)) {
        steps.add(ReplaceStep.TAKE_VOTE);
      }
      if (stage != Stage.DELETED) {
        steps.add(ReplaceStep.DELETE_VOLUME);
      }
      if (state.isAbandoned()) {
        steps.add(ReplaceStep.FORCE_DELETE_POD);
      }
    }
    if (stage != Stage.RENEWED || state.held().contains(state.ordinal())) {
      steps.add(ReplaceStep.RETURN_VOTE);
    }
    steps.add(ReplaceStep.END);
    return List.copyOf(steps);
  }

  /**
   * Decides what to do next. An obstacle stops a replacement that has not begun. One that has begun
   * waits, because a step-down leaves the set without a primary for a moment.
   *
   * @param left the steps that are left; not empty
   */
  public static Next<ReplaceStep> next(SetState set, List<ReplaceStep> left, ReplaceState state) {
    ReplaceStep step = left.getFirst();
    Next<ReplaceStep> go = new Next.Do<>(step);
    return switch (step) {
      case TAKE_VOTE ->
          state.stage() == Stage.NOT_BEGUN
              ? refusal(state)
                  .<Next<ReplaceStep>>map(Next.Refuse::new)
                  .or(() -> obstacle(state).map(Next.Halt::new))
                  .orElse(go)
              : new Next.Wait<>(
                  noSuccessor(state).orElse(ResizeReason.VOTE_PENDING.with(state.pod())));
      case DELETE_VOLUME, FORCE_DELETE_POD ->
          refusal(state)
              .or(() -> obstacle(state))
              .or(() -> uncommitted(state))
              .<Next<ReplaceStep>>map(Next.Wait::new)
              .orElse(go);
      case RETURN_VOTE -> awaitData(state).orElse(go);
      case END ->
          isVoteSettled(set, state)
              ? go
              : new Next.Wait<>(ReplacePlanReason.VOTE_RETURNING.with(state.pod()));
    };
  }

  /**
   * Why this set can't do without the member, however healthy it is. The set need not have
   * converged, so the changes that the sidecars are about to make count too.
   */
  private static Optional<StepReason> refusal(ReplaceState state) {
    if (state.snapshot().statefulSet().paused()) {
      return Optional.of(ReplacePlanReason.PAUSED.with(state.pod()));
    }
    return state
        .primary()
        .flatMap(_ -> ResizeState.refusal(state.lastingMembers(), state.member(), state.pod()))
        .or(() -> state.comingArbiter().map(ReplacePlanReason.HAS_ARBITER::with))
        .or(() -> noSuccessor(state));
  }

  /** A held member may be the successor once it votes again. */
  private static Optional<StepReason> noSuccessor(ReplaceState state) {
    return state.isOnlyElectable() && state.otherHeld().isEmpty()
        ? Optional.of(ResizeReason.NO_SUCCESSOR.with(state.pod()))
        : Optional.empty();
  }

  /** Why the set can't do without the member now. */
  private static Optional<StepReason> obstacle(ReplaceState state) {
    if (state.primary().isEmpty()) {
      return Optional.of(ReplacePlanReason.NO_PRIMARY.with(state.pod()));
    }
    int needed = state.primary().orElseThrow().config().majority();
    int healthy = state.otherHealthyVoters();
    return state
        .otherHeld()
        .map(ReplacePlanReason.OTHER_IS_REPLACED::with)
        .or(() -> state.otherSyncing().map(ReplacePlanReason.OTHER_SYNCS::with))
        .or(() ->
            state
                .unexplainedVoter()
                .map(it -> ReplacePlanReason.UNKNOWN_VOTER.with(it.host(), state.pod())))
        .or(() ->
            healthy < needed
                ? Optional.of(ReplacePlanReason.NO_MAJORITY.with(state.pod(), healthy, needed))
                : Optional.empty())
        .or(() ->
            state.runsWithoutKubelet()
                ? Optional.of(ReplacePlanReason.STILL_RUNS.with(state.pod()))
                : Optional.empty());
  }

  private static Optional<StepReason> uncommitted(ReplaceState state) {
    return state.primary().filter(Mongod.InSet::committed).isPresent()
        ? Optional.empty()
        : Optional.of(ReplacePlanReason.NOT_COMMITTED.with(state.pod()));
  }

  private static Optional<Next<ReplaceStep>> awaitData(ReplaceState state) {
    if (state.stage() != Stage.RENEWED) {
      ReplacePlanReason code =
          state.hasPod() ? ReplacePlanReason.OLD_POD_ENDING : ReplacePlanReason.OLD_PVC_ENDING;
      return Optional.of(new Next.Wait<>(code.with(state.pod())));
    }
    if (state.withoutPvc().compareTo(Resize.NEW_PVC) > 0) {
      return Optional.of(new Next.DeletePod<>(state.pod()));
    }
    return state.reportsData()
        ? Optional.empty()
        : Optional.of(new Next.Wait<>(ReplacePlanReason.NEW_POD_STARTING.with(state.pod())));
  }

  /**
   * Not every member gets a vote, and the set does not become healthy while another member is
   * unavailable. So the vote is waited for only while all others are there.
   */
  private static boolean isVoteSettled(SetState set, ReplaceState state) {
    return set.obstacle().isEmpty() || state.isOtherUnavailable();
  }
}
