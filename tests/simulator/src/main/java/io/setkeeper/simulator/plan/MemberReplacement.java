package io.setkeeper.simulator.plan;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.storage.Replace;
import io.setkeeper.core.plan.storage.ReplaceState;
import io.setkeeper.core.plan.storage.ReplaceState.Stage;
import io.setkeeper.core.plan.storage.ReplaceStep;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mark.ExpectedMarks;
import io.setkeeper.simulator.time.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * The task of {@code setkeeper replace}, or of the CronJob's rebuild. For most users, the member's
 * machine has gone off. It may come back at any step.
 */
final class MemberReplacement implements Task<ReplaceStep> {
  private final SimulatedCluster cluster;
  private final VolumeMoves moves;
  private final SeededRandom random;
  private final boolean isAutomatic;
  private OptionalInt chosen = OptionalInt.empty();
  private boolean wasRenewed;
  private boolean hasEnded;

  MemberReplacement(
      SimulatedCluster cluster, VolumeMoves moves, SeededRandom random, boolean isAutomatic) {
    this.cluster = cluster;
    this.moves = moves;
    this.random = random;
    this.isAutomatic = isAutomatic;
  }

  /** The replacement of a member that another task has chosen. */
  static MemberReplacement of(SimulatedCluster cluster, VolumeMoves moves, int ordinal) {
    MemberReplacement task = new MemberReplacement(cluster, moves, cluster.random(), false);
    task.chosen = OptionalInt.of(ordinal);
    return task;
  }

  @Override
  public OperationKind kind() {
    return isAutomatic ? OperationKind.MAINTENANCE : OperationKind.MEMBER_REPLACEMENT;
  }

  @Override
  public boolean holdsVote() {
    return !moves.held().isEmpty();
  }

  /** Chooses the member, as soon as there is a set. Many choose the one whose machine is off. */
  @Override
  public void actAsUser() {
    List<PodRun> pods = List.copyOf(cluster.nodes().pods());
    if (chosen.isPresent() || hasEnded || cluster.primary().isEmpty() || pods.isEmpty()) {
      return;
    }
    Optional<PodRun> lost = pods.stream().filter(PodRun::lost).findFirst();
    PodRun pod = lost.filter(_ -> random.happens(0.7)).orElseGet(() -> random.oneOf(pods));
    chosen = OptionalInt.of(pod.ordinal());
    if (moves.hasFaults() && !isAutomatic && !pod.lost() && random.happens(0.7)) {
      cluster.nodes().powerOff(pod);
      cluster.after(random.between(5_000, 120_000), () -> cluster.nodes().powerOn(pod));
    }
  }

  /** One call replaces the member once, also if another call makes the last step. */
  @Override
  public List<ReplaceStep> left(SetState set) {
    if (hasEnded || chosen.stream().noneMatch(cluster.statefulSet()::wants)) {
      return List.of();
    }
    Stage stage = moves.stage(chosen.orElseThrow());
    hasEnded = wasRenewed && stage == Stage.NOT_BEGUN;
    wasRenewed = stage == Stage.RENEWED;
    return hasEnded ? List.of() : Replace.left(state());
  }

  @Override
  public Next<ReplaceStep> next(SetState set, List<ReplaceStep> left) {
    return left.isEmpty() ? new Next.Finished<>() : Replace.next(set, left, state());
  }

  @Override
  public Write write(ReplaceStep step) {
    int ordinal = chosen.orElseThrow();
    return switch (step) {
      case TAKE_VOTE -> moves.beginReplacement(ordinal);
      case DELETE_VOLUME -> moves.deletion(ordinal);
      case FORCE_DELETE_POD ->
          Write.toPod(cluster, ordinal, cluster.nodes()::forceDelete)
              .and(() -> cluster.marks().reached(ExpectedMarks.DEAD_MEMBER_REPLACED));
      case RETURN_VOTE -> Write.toStatefulSet(cluster, () -> moves.returnVote(ordinal));
      case END -> Write.toStatefulSet(cluster, () -> moves.endReplacement(ordinal));
    };
  }

  @Override
  public void giveUp() {
    hasEnded = true;
    moves.abandon();
  }

  /** A simulated pod always has its PVC. */
  ReplaceState state() {
    int ordinal = chosen.orElseThrow();
    return new ReplaceState(
        new SetReader(cluster).snapshot(),
        ordinal,
        Names.pod(ordinal),
        moves.stage(ordinal),
        moves.held().stream().filter(cluster.statefulSet()::wants).collect(Collectors.toSet()),
        cluster.nodes().pod(ordinal).filter(PodRun::lost).isPresent(),
        Duration.ZERO);
  }
}
