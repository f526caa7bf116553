package io.setkeeper.engine.progress;

import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Join;
import io.setkeeper.status.migration.MigrationStatus;
import java.util.List;
import java.util.Optional;

/**
 * The inventory's entry for an unfinished migration.
 *
 * @param isTakenOver whether only the removal of the source's members is left
 */
public record MigrationProgress(Join join, boolean isTakenOver) {
  /** The entry if no member is queried. The recorded phase then counts as reached. */
  public static MigrationProgress recorded(Join join) {
    return new MigrationProgress(join, join.phase().takesOver());
  }

  /** The entry from what the members have reported. */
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
