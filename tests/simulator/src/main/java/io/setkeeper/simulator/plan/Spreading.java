package io.setkeeper.simulator.plan;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.spread.Move;
import io.setkeeper.core.plan.spread.Placeholder.Role;
import io.setkeeper.core.plan.spread.SpreadState;
import io.setkeeper.core.plan.spread.SpreadStep;
import io.setkeeper.core.plan.storage.ReplaceState;
import io.setkeeper.core.plan.storage.ReplaceState.Stage;
import io.setkeeper.core.plan.storage.ReplaceStep;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.keeper.PlanMutation;
import io.setkeeper.simulator.kubernetes.Scheduler;
import io.setkeeper.simulator.mark.SpreadMarks;
import io.setkeeper.simulator.time.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The task that spreads a set. A person or the CronJob calls it again and again. The recorded move,
 * and the CronJob's moved pods, outlive a call.
 */
public final class Spreading implements Task<SpreadStep> {
  private static final long BETWEEN_CALLS = 10_000;

  private final SimulatedCluster cluster;
  private final Scheduler scheduler;
  private final SpreadInvariants invariants;
  private final PlanMutation mutation;
  private final Consumer<SpreadStep> afterStep;
  private final VolumeMoves volumes;
  private final Set<String> moved = new HashSet<>();
  private final List<Move> ruledOut = new ArrayList<>();
  private Optional<Move> recorded = Optional.empty();
  private long recordedAt;
  private Optional<MemberReplacement> replacement = Optional.empty();
  private boolean isAutomatic;
  private boolean isWithdrawn;
  private long absentUntil;
  private boolean isQuiet;
  private boolean hasBegunAMove;
  private boolean isDone;

  /**
   * @param isAutomatic whether the CronJob calls it
   * @param afterStep receives each step that was made
   */
  public Spreading(
      SimulatedCluster cluster,
      Scheduler scheduler,
      SpreadInvariants invariants,
      PlanMutation mutation,
      boolean isAutomatic,
      Consumer<SpreadStep> afterStep) {
    this.cluster = cluster;
    this.scheduler = scheduler;
    this.invariants = invariants;
    this.mutation = mutation;
    this.isAutomatic = isAutomatic;
    this.afterStep = afterStep;
    this.volumes = new VolumeMoves(cluster, mutation);
    volumes.onRelease(scheduler::unbindVolume);
  }

  /** Ends the present call. The next one comes after so many milliseconds. */
  public void endCall(long absence) {
    absentUntil = Math.max(absentUntil, cluster.timeline().now() + absence);
    ruledOut.clear();
    hasBegunAMove = false;
    if (!isAutomatic) {
      moved.clear();
      invariants.forgetMoves();
    }
  }

  /** Removes the owner's opt-in, if the CronJob calls the task. */
  public void withdraw() {
    isWithdrawn = isAutomatic;
    cluster.api().touchStatefulSet();
  }

  /** From now on nothing disturbs the set, and a person calls the task until it moves nothing. */
  public void beQuiet() {
    isQuiet = true;
    isAutomatic = false;
    isWithdrawn = false;
    endCall(0);
  }

  /** Whether that person's last call has finished without a move. */
  public boolean isDone() {
    return isDone;
  }

  @Override
  public boolean isKilled(SeededRandom chance) {
    boolean isKilled = !isQuiet && chance.happens(0.02);
    if (isKilled) {
      endCall(0);
    }
    return isKilled;
  }

  /** The plan has no list of steps: each depends on what the scheduler makes of the one before. */
  @Override
  public List<SpreadStep> left(SetState set) {
    return List.of();
  }

  @Override
  public Next<SpreadStep> next(PlanMutation mutated, SetState set) {
    if (cluster.timeline().now() < absentUntil || (isWithdrawn && recorded.isEmpty())) {
      return new Next.Finished<>();
    }
    invariants.commandRuns(recorded);
    SpreadState state =
        new SpreadState(
            scheduler.placed(new SetReader(cluster).snapshot()),
            recorded.map(this::begun),
            scheduler.placeholders(),
            Set.copyOf(moved),
            List.copyOf(ruledOut));
    Next<SpreadStep> next = mutated.spreads().apply(mutated.sees().apply(withPause(set)), state);
    if (next instanceof Next.Finished) {
      isDone = isQuiet && !hasBegunAMove;
      if (!ruledOut.isEmpty() && !hasBegunAMove) {
        cluster.marks().reached(SpreadMarks.GIVEN_UP);
      }
      endCall(isQuiet ? 0 : BETWEEN_CALLS);
    } else if (next instanceof Next.Halt) {
      if (recorded.isEmpty()) {
        scheduler.delete(_ -> true);
      }
      endCall(BETWEEN_CALLS);
    }
    return next;
  }

  @Override
  public OperationKind kind() {
    return OperationKind.MEMBER_REPLACEMENT;
  }

  /** The invariants judge a deletion at its read: no precondition covers the other pods. */
  @Override
  public Write write(SpreadStep step) {
    Supplier<Move> move = step.move()::orElseThrow;
    Write write =
        switch (step.change()) {
          case CREATE_BLOCKERS -> Write.unconditional(() -> scheduler.createBlockers(move.get()));
          case CREATE_TRIALS -> Write.unconditional(() -> scheduler.createTrials(move.get()));
          case RULE_OUT -> {
            ruledOut.add(move.get());
            yield Write.unconditional(() -> cluster.marks().reached(SpreadMarks.RULED_OUT));
          }
          case BEGIN -> Write.toStatefulSet(cluster, () -> record(move.get()));
          case DELETE_POD -> {
            invariants.disrupts();
            invariants.deletes(move.get(), isWithdrawn);
            yield Write.podDeletion(cluster, move.get().ordinal())
                .and(() -> invariants.hasDeleted(move.get()));
          }
          case REPLACE -> replace(move.get());
          case DELETE_TRIALS -> Write.unconditional(() -> scheduler.delete(Role.TRIAL::equals));
          case DELETE_PLACEHOLDERS -> Write.unconditional(this::deletePlaceholders);
          case CANCEL -> Write.toStatefulSet(cluster, () -> cancel(move.get()));
          case END -> Write.toStatefulSet(cluster, () -> end(move.get()));
        };
    return write.and(() -> afterStep.accept(step));
  }

  @Override
  public void giveUp() {
    volumes.abandon();
  }

  private void deletePlaceholders() {
    if (scheduler.pending().stream().anyMatch(scheduler::isBlocked)) {
      cluster.marks().reached(SpreadMarks.UNBLOCKED);
    }
    scheduler.delete(_ -> true);
  }

  private void end(Move move) {
    invariants.ends(move);
    cluster.marks().reached(SpreadMarks.moved(move.way()));
    removeRecord(move);
  }

  /** For every real command, a paused set is not healthy. */
  private SetState withPause(SetState set) {
    return cluster.statefulSet().paused()
        ? new SetState(set.rollOut(), set.versions(), Optional.of("paused"), set.stuck())
        : set;
  }

  private SpreadState.Begun begun(Move move) {
    Optional<ReplaceState> state = replacement.map(MemberReplacement::state);
    return new SpreadState.Begun(
        move,
        Duration.ofMillis(cluster.timeline().now() - recordedAt),
        isWithdrawn,
        cluster.nodes().pod(move.ordinal()).map(scheduler::ageOf).orElse(Duration.ZERO),
        state,
        !volumes.isLeaving(move.ordinal())
            && state.stream().allMatch(it -> it.stage() != Stage.RENEWED));
  }

  private void record(Move move) {
    invariants.begins(isQuiet);
    recorded = Optional.of(move);
    recordedAt = cluster.timeline().now();
    hasBegunAMove = true;
    moved.add(move.pod());
    switch (move.way()) {
      case VOTE -> volumes.takeVote(move.ordinal());
      case POD -> {}
      case VOLUME ->
          replacement = Optional.of(MemberReplacement.of(cluster, volumes, move.ordinal()));
    }
  }

  private Write replace(Move move) {
    MemberReplacement task = replacement.orElseThrow();
    SetState set = withPause(new SetReader(cluster).read());
    if (!(task.next(mutation, set) instanceof Next.Do<ReplaceStep>(ReplaceStep step))) {
      return Write.unconditional(() -> {});
    }
    cluster.traceOrder("step " + step);
    Write write = task.write(step);
    switch (step) {
      case TAKE_VOTE -> invariants.disrupts();
      case DELETE_VOLUME -> {
        if (!volumes.isLeaving(move.ordinal())) {
          invariants.deletes(move, isWithdrawn);
          return write.and(() -> invariants.hasDeleted(move));
        }
      }
      case FORCE_DELETE_POD -> invariants.forceDeletes(move);
      case RETURN_VOTE, END -> {}
    }
    return write;
  }

  private void cancel(Move move) {
    moved.remove(move.pod());
    if (move.way() == Move.Way.VOTE) {
      ruledOut.add(move);
    }
    cluster.marks().reached(SpreadMarks.cancelled(move.way()));
    removeRecord(move);
  }

  private void removeRecord(Move move) {
    volumes.withdraw(move.ordinal());
    replacement = Optional.empty();
    recorded = Optional.empty();
  }
}
