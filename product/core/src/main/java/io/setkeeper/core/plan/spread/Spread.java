package io.setkeeper.core.plan.spread;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.spread.Placeholder.Role;
import io.setkeeper.core.plan.spread.Placeholder.State;
import io.setkeeper.core.plan.spread.SpreadState.Begun;
import io.setkeeper.core.plan.spread.SpreadStep.Change;
import io.setkeeper.core.plan.storage.Replace;
import io.setkeeper.core.plan.storage.ReplaceState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The plan that moves votes away from a node or zone that the set can't lose, one {@link Move} at a
 * time. With the nodes a, b and c:
 *
 * <pre>
 *   a{0* 1} b{2} → blockers on a and b, a trial pod on c → 1 is deleted → a{0*} b{2} c{1}
 * </pre>
 *
 * <p><em>Why no acknowledged write is lost.</em> The sidecars move a vote, one in each config. A
 * pod is deleted only in a healthy set, as in a rollout. {@link Replace} decides about a volume. No
 * pod is force-deleted, because only a person can make sure that its node is off.
 *
 * <p><em>Why nothing is deleted in vain.</em> The scheduler honours the anti-affinity of running
 * pods, so the blockers keep the member's next pod from every place where it would not help. The
 * trial pods are created after them, so they show that the scheduler finds room elsewhere, and they
 * hold that room. A pod or a volume is deleted only while all of these are in place, and will be
 * for long enough. Other pods may have moved since the move was recorded, so it is chosen again
 * before it takes a pod or a vote away. Otherwise the move is cancelled.
 *
 * <p><em>Why no member is stranded.</em> The blockers also keep a pod from returning to its old
 * place. So they are deleted when a set becomes unhealthy before the move, and when the new pod has
 * found no node for some minutes. If the plan is interrupted, they expire.
 */
public final class Spread {
  /** How long a placeholder counts. The rest of its lifetime is for the pod's replacement. */
  private static final Duration VALID = Placeholder.LIFETIME.minusMinutes(5);

  private static final Duration BLOCKER_START = Duration.ofMinutes(2);

  /** How long an autoscaler may take to add a node. */
  private static final Duration NEW_NODE = Duration.ofMinutes(7);

  /** How long a member may be without a node, before it may take any. */
  private static final Duration SCHEDULING = Duration.ofMinutes(3);

  /** If the member that should get the vote fails, the set has fewer voters for this long. */
  private static final Duration VOTE_MOVE = Duration.ofMinutes(1);

  private Spread() {}

  /** Decides what to do next. It is finished when no move is left, even if single points are. */
  public static Next<SpreadStep> next(SetState set, SpreadState state) {
    if (state.begun().isPresent()) {
      return resume(set, state, state.begun().get());
    }
    Next<Move> next = Next.of(set, state.candidates());
    if (next instanceof Next.Do<Move>(Move move) && areValid(state, move)) {
      return prepare(state, move);
    }
    SpreadStep cleanUp = new SpreadStep(Change.DELETE_PLACEHOLDERS, Optional.empty());
    return state.placeholders().isEmpty()
        ? next.map(_ -> cleanUp, it -> it)
        : new Next.Do<>(cleanUp);
  }

  private static Next<SpreadStep> prepare(SpreadState state, Move move) {
    if (isReserved(state, move)) {
      return step(Change.BEGIN, move);
    }
    List<Placeholder> blockers = state.placeholders(Role.BLOCKER);
    List<Placeholder> trials = state.placeholders(Role.TRIAL);
    if (state.placeholders().isEmpty()) {
      return step(Change.CREATE_BLOCKERS, move);
    }
    if (blockers.size() != move.avoided().size()
        || (!trials.isEmpty() && trials.size() != move.needed())) {
      return step(Change.DELETE_PLACEHOLDERS, move);
    }
    if (hasFailed(blockers, BLOCKER_START)) {
      return new Next.Halt<>(SpreadPlanReason.BLOCKER_FAILED.with(move.pod()));
    }
    if (!arePlaced(blockers, move.avoided().size())) {
      return new Next.Wait<>(SpreadPlanReason.BLOCKERS_STARTING.with());
    }
    if (trials.isEmpty()) {
      return step(Change.CREATE_TRIALS, move);
    }
    return hasFailed(trials, NEW_NODE)
        ? step(Change.RULE_OUT, move)
        : new Next.Wait<>(SpreadPlanReason.TRIALS_PENDING.with(move.pod()));
  }

  private static Next<SpreadStep> resume(SetState set, SpreadState state, Begun begun) {
    Move move = begun.move();
    // A member that was scaled down gets no new pod. It must not vote again with a deleted PVC.
    if (!state.isWanted(move)
        && begun.replacement().filter(it -> it.stage() == ReplaceState.Stage.DELETED).isEmpty()) {
      return step(Change.END, move);
    }
    return switch (move.way()) {
      case VOTE -> moveVote(set, state, begun);
      case POD ->
          state.oldPod(move).isPresent()
              ? step(
                  mayStart(set, state, move) && mayDelete(state, begun)
                      ? Change.DELETE_POD
                      : Change.CANCEL,
                  move)
              : release(state, begun).orElseGet(() -> awaitPod(state, move));
      case VOLUME -> replace(set, state, begun);
    };
  }

  private static Next<SpreadStep> moveVote(SetState set, SpreadState state, Begun begun) {
    Move move = begun.move();
    if (isHealthy(set) && state.hasLostVote(move)) {
      return step(Change.END, move);
    }
    return begun.age().compareTo(VOTE_MOVE) > 0
        ? step(Change.CANCEL, move)
        : new Next.Wait<>(SpreadPlanReason.VOTE_MOVING.with(move.pod()));
  }

  private static Next<SpreadStep> awaitPod(SpreadState state, Move move) {
    return state.isScheduledAgain(move)
        ? step(Change.END, move)
        : new Next.Wait<>(SpreadPlanReason.POD_MOVING.with(move.pod()));
  }

  private static Next<SpreadStep> replace(SetState set, SpreadState state, Begun begun) {
    Move move = begun.move();
    ReplaceState replacement = begun.replacement().orElseThrow();
    boolean isIdle = replacement.stage() == ReplaceState.Stage.NOT_BEGUN;
    if (isIdle && state.oldPod(move).isEmpty()) {
      return step(Change.END, move);
    }
    if (isIdle || begun.hasOldVolume()) {
      // A set is not healthy while a vote is being taken. From then on, Replace checks its members.
      boolean isFit =
          isIdle
              ? mayStart(set, state, move) && mayBegin(set, replacement)
              : set.rollOut().isEmpty();
      boolean continues = isFit && mayDelete(state, begun) && !replacement.isAbandoned();
      return step(continues ? Change.REPLACE : Change.CANCEL, move);
    }
    return release(state, begun)
        .orElseGet(() ->
            replacement.isAbandoned()
                ? new Next.Halt<>(SpreadPlanReason.NODE_SILENT.with(move.pod()))
                : step(Change.REPLACE, move));
  }

  private static boolean mayStart(SetState set, SpreadState state, Move move) {
    return isHealthy(set) && state.stillHelps(move);
  }

  private static boolean mayBegin(SetState set, ReplaceState replacement) {
    return Replace.next(set, Replace.left(replacement), replacement) instanceof Next.Do;
  }

  /** The member's next pod needs the trial pods' room, and the blockers until it has it. */
  private static Optional<Next<SpreadStep>> release(SpreadState state, Begun begun) {
    Move move = begun.move();
    if (!state.placeholders(Role.TRIAL).isEmpty()) {
      // A trial pod that names the member's PVCs could have them attached to its own node.
      boolean isDue = move.way() == Move.Way.POD || state.isOldPodGone(move);
      return isDue ? Optional.of(step(Change.DELETE_TRIALS, move)) : Optional.empty();
    }
    boolean isOverdue = state.newPod(move).isPresent() && begun.podAge().compareTo(SCHEDULING) > 0;
    return !state.placeholders().isEmpty() && (state.isScheduledAgain(move) || isOverdue)
        ? Optional.of(step(Change.DELETE_PLACEHOLDERS, move))
        : Optional.empty();
  }

  private static boolean mayDelete(SpreadState state, Begun begun) {
    return !begun.isWithdrawn()
        && state.oldPod(begun.move()).isPresent()
        && isReserved(state, begun.move());
  }

  private static boolean isReserved(SpreadState state, Move move) {
    return areValid(state, move)
        && arePlaced(state.placeholders(Role.BLOCKER), move.avoided().size())
        && arePlaced(state.placeholders(Role.TRIAL), move.needed());
  }

  private static boolean areValid(SpreadState state, Move move) {
    return state.placeholders().stream()
        .allMatch(it -> it.move().equals(Optional.of(move)) && it.age().compareTo(VALID) < 0);
  }

  private static boolean arePlaced(List<Placeholder> all, int number) {
    return all.size() == number && all.stream().allMatch(it -> it.state() == State.PLACED);
  }

  private static boolean hasFailed(List<Placeholder> all, Duration patience) {
    return all.stream()
        .anyMatch(it ->
            it.state() == State.FAILED
                || (it.state() == State.PENDING && it.age().compareTo(patience) > 0));
  }

  private static boolean isHealthy(SetState set) {
    return set.rollOut().isEmpty() && set.obstacle().isEmpty();
  }

  private static Next<SpreadStep> step(Change change, Move move) {
    return new Next.Do<>(new SpreadStep(change, Optional.of(move)));
  }
}
