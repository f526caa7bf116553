package io.setkeeper.core.plan.migration;

import io.setkeeper.core.join.JoinProgress;
import io.setkeeper.core.join.Situation;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Join.Phase;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.List;
import java.util.Optional;

/**
 * The plan of {@code setkeeper migrate}. It requests one {@link Phase} after another, and the
 * sidecars make every reconfig. With the source members A and B, and hidden members in parentheses:
 *
 * <pre>
 *   {A* B | (0 1 2)} → {A* B | 0 1 2} → {0* 1 2 | A B} → {0* 1 2}
 *       follow            announce         take-over       finish
 * </pre>
 *
 * <p>The sidecars complete a requested phase on their own, so the command may stop at any time. A
 * step forward needs a complete phase and passed {@link MemberChecks}. A step back needs neither,
 * because users go back when something is wrong.
 *
 * <p>The sidecars record the finish before they remove a source member, and then ignore requests.
 * So of {@code --back} and {@code --finish} at the same time, only one takes effect.
 */
public final class Migration {
  /** What the user asks for. */
  public enum Goal {
    /** The new members have the votes and the primary. The source members stay. */
    NEW_MEMBERS,
    /** The source members have them. The new members stay. */
    BACK,
    /** Only the new members remain. */
    FINISH,
    /** Only the source members remain. */
    ABORT
  }

  private final Snapshot snapshot;
  private final StatefulSetView.Known set;
  private final Optional<JoinProgress> progress;
  private final Optional<Phase> recorded;

  private Migration(Snapshot snapshot, StatefulSetView.Known set) {
    this.snapshot = snapshot;
    this.set = set;
    this.progress = JoinProgress.of(snapshot);
    this.recorded =
        snapshot.record() instanceof PersistedState.Initiated record
            ? record.join().map(Join::phase)
            : Optional.empty();
  }

  private static Optional<Migration> of(Snapshot snapshot) {
    return snapshot.statefulSet() instanceof StatefulSetView.Known set
            && !(snapshot.record() instanceof PersistedState.Unknown)
        ? Optional.of(new Migration(snapshot, set))
        : Optional.empty();
  }

  /**
   * Decides what to do next.
   *
   * @param snapshot has the answers of the pods' mongods. Those of source members are not needed
   */
  public static Next<MigrationStep> next(Snapshot snapshot, Goal goal) {
    return of(snapshot)
        .map(it -> it.decide(goal))
        .orElseGet(() -> new Next.Wait<>(MigrationPlanReason.UNREADABLE.with()));
  }

  /** Whether the snapshot shows how far the migration has come. */
  public static boolean isReadable(Snapshot snapshot) {
    return of(snapshot).isPresent();
  }

  /** The steps that have not been requested yet, unless {@link #next} refuses the goal. */
  public static List<MigrationStep> left(Snapshot snapshot, Goal goal) {
    return of(snapshot).map(it -> it.steps(goal)).orElse(List.of());
  }

  private Next<MigrationStep> decide(Goal goal) {
    Optional<MigrationPlanReason> refusal = refusal(goal);
    if (refusal.isPresent()) {
      return new Next.Refuse<>(refusal.get().with());
    }
    List<MigrationStep> left = steps(goal);
    Optional<StepReason> wait = left.isEmpty() ? incomplete() : obstacle(left.getFirst());
    if (wait.isPresent()) {
      return new Next.Wait<>(wait.get());
    }
    return left.isEmpty() ? new Next.Finished<>() : new Next.Do<>(left.getFirst());
  }

  private Optional<MigrationPlanReason> refusal(Goal goal) {
    if (Situation.of(snapshot).derivesPhase()) {
      return Optional.of(MigrationPlanReason.STANDBY);
    }
    if (recorded.isEmpty() && snapshot.join().isEmpty()) {
      return Optional.of(MigrationPlanReason.NOT_JOINING);
    }
    if (isIrreversible() && (goal == Goal.BACK || goal == Goal.ABORT)) {
      return Optional.of(MigrationPlanReason.IRREVERSIBLE);
    }
    if (requested() == Phase.FINISHED) {
      return Optional.empty();
    }
    if (goal == Goal.FINISH && !requested().takesOver()) {
      return Optional.of(MigrationPlanReason.NOT_TAKEN_OVER);
    }
    if (set.removesAllPods()) {
      return Optional.of(MigrationPlanReason.NO_PODS);
    }
    return Optional.of(MigrationPlanReason.PAUSED).filter(_ -> set.paused());
  }

  private boolean isIrreversible() {
    return recorded.filter(it -> it == Phase.FINISH || it == Phase.FINISHED).isPresent();
  }

  /** The phase that the sidecars work towards. */
  private Phase requested() {
    return set.annotations()
        .join()
        .phase()
        .filter(_ -> !isIrreversible())
        .or(() -> recorded)
        .orElse(Phase.FOLLOW);
  }

  private List<MigrationStep> steps(Goal goal) {
    Phase phase = requested();
    return switch (goal) {
      case NEW_MEMBERS -> forward(phase);
      case BACK ->
          phase == Phase.FOLLOW
              ? List.of()
              : List.of(phase == Phase.LEAVE ? MigrationStep.REJOIN : MigrationStep.HAND_BACK);
      case ABORT -> phase == Phase.LEAVE ? List.of() : List.of(MigrationStep.LEAVE);
      case FINISH -> finish(phase);
    };
  }

  private List<MigrationStep> finish(Phase phase) {
    if (phase == Phase.FINISHED && set.annotations().join().equals(Join.Request.NONE)) {
      return List.of();
    }
    return phase == Phase.FINISH || phase == Phase.FINISHED
        ? List.of(MigrationStep.CLEAN_UP)
        : List.of(MigrationStep.REMOVE_SOURCE, MigrationStep.CLEAN_UP);
  }

  private List<MigrationStep> forward(Phase phase) {
    if (phase.takesOver()) {
      return List.of();
    }
    if (phase == Phase.ANNOUNCE || hasPrimary()) {
      return List.of(MigrationStep.TAKE_OVER);
    }
    return phase == Phase.LEAVE
        ? List.of(MigrationStep.REJOIN, MigrationStep.ANNOUNCE, MigrationStep.TAKE_OVER)
        : List.of(MigrationStep.ANNOUNCE, MigrationStep.TAKE_OVER);
  }

  /**
   * While a new member is still primary, a take-over only cancels the way back. That must be
   * possible when it is stuck, for example because the source members are down.
   */
  private Optional<StepReason> obstacle(MigrationStep step) {
    MemberChecks checks = new MemberChecks(snapshot, set);
    return switch (step) {
      case REJOIN, HAND_BACK, LEAVE -> Optional.empty();
      case ANNOUNCE, TAKE_OVER ->
          hasPrimary() ? Optional.empty() : checks.withSource().or(this::incomplete);
      case REMOVE_SOURCE -> incomplete().or(checks::withoutSource);
      case CLEAN_UP -> incomplete();
    };
  }

  private boolean hasPrimary() {
    return progress
        .flatMap(JoinProgress::primary)
        .map(Member::host)
        .flatMap(snapshot::pod)
        .isPresent();
  }

  private Optional<StepReason> incomplete() {
    boolean isComplete =
        progress.filter(it -> it.phase() == requested() && it.complete()).isPresent();
    return isComplete ? Optional.empty() : Optional.of(MigrationPlanReason.SIDECARS_WORK.with());
  }
}
