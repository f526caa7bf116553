package io.setkeeper.simulator.plan;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.migration.Migration;
import io.setkeeper.core.plan.migration.Migration.Goal;
import io.setkeeper.core.plan.migration.MigrationPlanReason;
import io.setkeeper.core.plan.migration.MigrationStep;
import io.setkeeper.core.state.Join;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.keeper.PlanMutation;
import io.setkeeper.simulator.mark.MigrationMarks;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The task of {@code setkeeper migrate}, with one goal after another. Some users proceed to the
 * next goal before the command has ended, and some set the phase by hand, without its checks.
 */
public final class Migrating implements Task<MigrationStep> {
  private static final List<List<Goal>> SEQUENCES =
      List.of(
          List.of(Goal.NEW_MEMBERS, Goal.FINISH),
          List.of(Goal.NEW_MEMBERS, Goal.FINISH, Goal.BACK),
          List.of(Goal.NEW_MEMBERS, Goal.BACK),
          List.of(Goal.NEW_MEMBERS, Goal.BACK, Goal.NEW_MEMBERS, Goal.FINISH),
          List.of(Goal.NEW_MEMBERS, Goal.ABORT),
          List.of(Goal.BACK, Goal.ABORT, Goal.NEW_MEMBERS, Goal.FINISH));

  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final BooleanSupplier mayStart;
  private final Deque<Goal> later;
  private final double impatience;
  private final boolean byHand;
  private Goal goal;
  private int steps;
  private boolean hasBegun;
  private boolean hasJustBegun;
  private boolean hasEnded;
  private boolean hasFinished;
  private String status = "it was not called";

  /**
   * @param mayStart whether the user has stopped the source's automation
   */
  public Migrating(SimulatedCluster cluster, SeededRandom random, BooleanSupplier mayStart) {
    this.cluster = cluster;
    this.random = random;
    this.mayStart = mayStart;
    this.later = new ArrayDeque<>(random.oneOf(SEQUENCES));
    this.goal = later.remove();
    this.impatience = random.oneOf(List.of(0.0, 0.0, 0.1, 0.3));
    this.byHand = random.happens(0.25);
  }

  /** The number of phases that the user's goals will request. */
  public int plannedSteps() {
    return Stream.concat(Stream.of(goal), later.stream())
        .mapToInt(it -> it == Goal.NEW_MEMBERS ? 2 : 1)
        .sum();
  }

  /** Whether the step with this number, counted from 1, may still come. */
  public boolean isBefore(long step) {
    return steps < step && !(hasEnded && later.isEmpty());
  }

  /** Why the last command has not ended; empty if it has. */
  public Optional<String> unfinished() {
    return hasEnded
        ? Optional.empty()
        : Optional.of("migrate has not reached %s: %s".formatted(goal, status));
  }

  @Override
  public void actAsUser() {
    if (!later.isEmpty() && random.happens(hasEnded ? 0.5 : hasBegun ? impatience : 0)) {
      goal = later.remove();
      hasBegun = false;
      hasEnded = false;
      cluster.traceOrder("migrate is called with the goal " + goal);
    }
  }

  @Override
  public List<MigrationStep> left(SetState set) {
    return Migration.left(new SetReader(cluster).snapshot(), goal);
  }

  @Override
  public Next<MigrationStep> next(PlanMutation mutation, SetState set) {
    if (hasEnded || !mayStart.getAsBoolean()) {
      return new Next.Finished<>();
    }
    Optional<MigrationStep> unchecked =
        byHand ? left(set).stream().findFirst().filter(this::isByHand) : Optional.empty();
    if (unchecked.isPresent()) {
      return new Next.Do<>(unchecked.get());
    }
    Next<MigrationStep> next =
        Migration.next(mutation.reads().apply(new SetReader(cluster).snapshot()), goal);
    status = next.toString();
    if (next instanceof Next.Finished<MigrationStep>) {
      succeed();
    } else if (next instanceof Next.Refuse<MigrationStep>(var why)) {
      hasEnded =
          why.code() == MigrationPlanReason.IRREVERSIBLE
              || why.code() == MigrationPlanReason.NOT_TAKEN_OVER
              // After the finish, a set that starts afresh has no record of the migration.
              || (why.code() == MigrationPlanReason.NOT_JOINING && hasFinished);
    }
    return next;
  }

  private boolean hasFinishBegun() {
    return hasFinished
        || cluster
            .phase()
            .filter(it -> it == Join.Phase.FINISH || it == Join.Phase.FINISHED)
            .isPresent();
  }

  /** After the last step, the user deletes the side that the command has declared unused. */
  private void succeed() {
    hasEnded = true;
    cluster.traceOrder("migrate has reached " + goal);
    if (hasBegun) {
      cluster.marks().reached(MigrationMarks.reached(goal));
    }
    if (goal == Goal.FINISH) {
      hasFinished = true;
      cluster.source().places().forEach(cluster::deletesVolumeOf);
      cluster.source().uninstall();
      cluster.source().places().forEach(cluster::emptied);
    } else if (goal == Goal.ABORT) {
      cluster.nodes().pods().forEach(pod -> cluster.deletesVolumeOf(pod.name()));
      cluster.wipeAll();
    }
  }

  @Override
  public OperationKind kind() {
    return OperationKind.MIGRATION;
  }

  /** A user's {@code kubectl annotate} names no version. */
  @Override
  public Write write(MigrationStep step) {
    return isByHand(step)
        ? Write.unconditional(() -> request(step))
        : Write.toStatefulSet(cluster, () -> request(step));
  }

  private boolean isByHand(MigrationStep step) {
    return byHand && step.phase().isPresent() && !hasFinishBegun();
  }

  private void request(MigrationStep step) {
    steps++;
    hasJustBegun = true;
    hasBegun = true;
    if (step != MigrationStep.REMOVE_SOURCE && bothSidesVote()) {
      cluster.marks().reached(MigrationMarks.REVERSED);
    }
    Join.Request now = cluster.statefulSet().annotations().join();
    Join.Request next =
        step.phase().isEmpty()
            ? Join.Request.NONE
            : new Join.Request(now.seeds(), now.replicaSetId(), step.phase(), now.retry());
    cluster.annotate(
        "phase: " + step.phase().map(Join.Phase::text).orElse("none"), it -> it.withJoin(next));
  }

  private boolean bothSidesVote() {
    return cluster.primary().flatMap(SimulatedMongod::config).stream()
            .flatMap(it -> it.voters().stream())
            .map(cluster.source()::includes)
            .distinct()
            .count()
        > 1;
  }

  @Override
  public boolean isKilled(SeededRandom chance) {
    boolean killed = chance.happens(hasJustBegun ? 0.4 : 0.02);
    hasJustBegun = false;
    if (killed && hasBegun && !hasEnded) {
      cluster.marks().reached(MigrationMarks.commandKilled(goal));
    }
    return killed;
  }

  /** The last command must reach its goal once the faults have ended. */
  @Override
  public boolean isCleanUp(MigrationStep step) {
    return true;
  }

  @Override
  public void giveUp() {
    later.clear();
  }
}
