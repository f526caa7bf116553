package io.setkeeper.simulator.plan;

import io.setkeeper.core.plan.Next;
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

/**
 * The task of {@code setkeeper replace}. For most users, the member's machine has gone off. It may
 * come back at any step.
 */
final class MemberReplacement implements Task<ReplaceStep> {
  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final VolumeMoves moves;
  private OptionalInt chosen = OptionalInt.empty();
  private boolean hasEnded;

  MemberReplacement(SimulatedCluster cluster, SeededRandom random) {
    this.cluster = cluster;
    this.random = random;
    this.moves = new VolumeMoves(cluster);
  }

  /** The replacement of a member that another task has chosen. */
  static MemberReplacement of(SimulatedCluster cluster, int ordinal) {
    MemberReplacement task = new MemberReplacement(cluster, cluster.random());
    task.chosen = OptionalInt.of(ordinal);
    return task;
  }

  /** Chooses the member, as soon as there is a set. */
  @Override
  public void actAsUser() {
    if (chosen.isPresent() || hasEnded || cluster.primary().isEmpty()) {
      return;
    }
    PodRun pod = random.oneOf(List.copyOf(cluster.nodes().pods()));
    chosen = OptionalInt.of(pod.ordinal());
    if (random.happens(0.7)) {
      cluster.nodes().powerOff(pod);
      cluster.after(random.between(5_000, 120_000), () -> cluster.nodes().powerOn(pod));
    }
  }

  @Override
  public List<ReplaceStep> left(SetState set) {
    boolean isWanted = chosen.stream().anyMatch(cluster.statefulSet()::wants);
    return isWanted && !hasEnded ? Replace.left(state()) : List.of();
  }

  @Override
  public Next<ReplaceStep> next(SetState set, List<ReplaceStep> left) {
    return left.isEmpty() ? new Next.Finished<>() : Replace.next(set, left, state());
  }

  @Override
  public void begin(ReplaceStep step) {
    int ordinal = chosen.orElseThrow();
    switch (step) {
      case TAKE_VOTE -> moves.takeVote(ordinal);
      case DELETE_VOLUME -> moves.delete(ordinal);
      case FORCE_DELETE_POD -> {
        lostPod().ifPresent(cluster.nodes()::forceDelete);
        cluster.marks().reached(ExpectedMarks.DEAD_MEMBER_REPLACED);
      }
      case RETURN_VOTE -> moves.returnVote(ordinal);
      case END -> hasEnded = true;
    }
  }

  @Override
  public void giveUp() {
    hasEnded = true;
    moves.returnVotes();
  }

  /** A simulated pod always has its PVC. */
  ReplaceState state() {
    int ordinal = chosen.orElseThrow();
    return new ReplaceState(
        new SetReader(cluster).snapshot(),
        ordinal,
        Names.pod(ordinal),
        stage(ordinal),
        moves.held(),
        lostPod().isPresent(),
        Duration.ZERO);
  }

  private Optional<PodRun> lostPod() {
    return cluster.nodes().pod(chosen.orElseThrow()).filter(PodRun::lost);
  }

  private Stage stage(int ordinal) {
    if (moves.isRenewed(ordinal)) {
      return Stage.RENEWED;
    }
    if (moves.isDeleted(ordinal)) {
      return Stage.DELETED;
    }
    return moves.held().contains(ordinal) ? Stage.BEGUN : Stage.NOT_BEGUN;
  }
}
