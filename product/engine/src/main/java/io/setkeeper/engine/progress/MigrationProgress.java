package io.setkeeper.engine.progress;

import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Join;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.UnfinishedMigration;
import io.setkeeper.status.migration.MigrationStatus;
import java.util.List;
import java.util.Optional;

/**
 * The inventory's entry for an unfinished migration.
 *
 * @param isTakenOver whether only the removal of the source's members is left
 */
public record MigrationProgress(Join join, boolean isTakenOver) {
  /** Reads it without querying a member. The recorded phase then counts as reached. */
  public static Optional<MigrationProgress> read(Kube kube, Ref statefulSet) {
    return UnfinishedMigration.read(kube, statefulSet)
        .filter(it -> !it.standby())
        .map(it -> new MigrationProgress(it, it.phase().takesOver()));
  }

  /** Whether a former standby is taking the votes over. */
  public static boolean isSwitchingTo(Kube kube, Ref statefulSet) {
    return UnfinishedMigration.read(kube, statefulSet)
        .filter(it -> it.standby() && it.needsPods())
        .isPresent();
  }

  /** The same from what the members have reported. */
  public static MigrationProgress of(Join join, Optional<MigrationStatus> status) {
    return new MigrationProgress(
        join, status.filter(it -> it.stage() == MigrationStatus.Stage.TAKEN_OVER).isPresent());
  }

  public OperationProgress progress() {
    StepReason what = ProgressReason.MIGRATION.with();
    OperationProgress progress =
        OperationProgress.of(OperationKind.MIGRATION, what, List.of(what), 0, !isTakenOver);
    return isTakenOver ? progress.settled() : progress;
  }
}
