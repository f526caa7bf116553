package io.setkeeper.operations.migrate;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.status.backup.SetBackups;
import java.time.Instant;
import java.util.Optional;

/** The check that a set's backups have passed a restore test. Pure. */
record RestoreTestCheck(BackupReport report) {
  /** Empty if the set has no backups. */
  static Optional<RestoreTestCheck> of(ObservedSet set) {
    return BackupContainer.in(set.statefulSet())
        .map(_ -> new RestoreTestCheck(SetBackups.report(set.podObjects().stream())));
  }

  /** The wait for a backup in progress. It may lock a member, which then lags. */
  Optional<StepResult> running() {
    String step = report.progress().step();
    if (step.isEmpty() && report.restoreTest().isEmpty()) {
      step =
          report.progress().awaited().map(it -> "A restore test is due: " + it.state()).orElse("");
    }
    return step.isEmpty()
        ? Optional.empty()
        : Optional.of(new StepResult.Waiting(MigrateReason.BACKUP_RUNNING.with(step), true));
  }

  /**
   * Empty if the last restore test has passed. If it is disabled, a restorable backup is enough.
   */
  Optional<StepResult> obstacle() {
    if (report.isRestoreTestDisabled()) {
      return report.window().isPresent()
          ? Optional.empty()
          : running()
              .or(() -> Optional.of(new StepResult.Waiting(MigrateReason.NOT_RESTORABLE.with())));
    }
    Optional<String> fault = report.restoreTest().map(RestoreTestResult::fault);
    if (fault.filter(String::isEmpty).isPresent()) {
      return Optional.empty();
    }
    StepReason missing =
        report.trouble().isEmpty()
            ? MigrateReason.NO_RESTORE_TEST.with()
            : MigrateReason.BACKUP_TROUBLE.with(report.trouble());
    return running()
        .or(() ->
            fault.map(
                it -> StepResult.Blocked.unhealthy(MigrateReason.RESTORE_TEST_FAILED.with(it))))
        .or(() -> Optional.of(new StepResult.Waiting(missing)));
  }

  /** The {@link BackupRequest} for the second base backup, which the first restore test needs. */
  Optional<Instant> secondBackup() {
    return report
        .copied()
        .filter(_ -> !report.isRestoreTestDisabled())
        .filter(_ -> report.restoreTest().isEmpty() && running().isEmpty())
        .map(it -> it.plusSeconds(1));
  }
}
