package io.setkeeper.operations.backup;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.StepResult;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.BaseBackupProgress;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.repository.report.ReportText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What a report says about an ordered copy. Pure.
 *
 * @param order the time that the copy must have reached
 */
record BackupOutcome(Instant order, ReportText text) {
  /** A process sees an order within seconds, unless it is deleting old backups or starting. */
  private static final Duration TROUBLE_COUNTS = Duration.ofSeconds(20);

  private static final Duration ANSWERS_WITHIN = Duration.ofMinutes(3);

  /**
   * Judges a report.
   *
   * @param idle for how long the reports have shown no copy in progress
   */
  StepResult of(BackupReport report, Duration idle) {
    BaseBackupProgress progress = report.progress();
    if (!progress.step().isEmpty()) {
      return new StepResult.Waiting(BackupReason.UNDER_WAY.with(progress.step()));
    }
    Optional<BaseBackupProgress.Failure> failure =
        progress.failure().filter(it -> !it.order().isBefore(order));
    if (failure.isPresent()) {
      return failed(BackupReason.NOT_COPIED.with(failure.get().why()));
    }
    Optional<Instant> copied = report.copied().filter(time -> !time.isBefore(order));
    if (copied.isPresent()) {
      return made(report, copied.get());
    }
    if (!report.trouble().isEmpty() && idle.compareTo(TROUBLE_COUNTS) > 0) {
      return failed(BackupReason.NOT_COPIED.with(report.trouble()));
    }
    return idle.compareTo(ANSWERS_WITHIN) > 0
        ? failed(BackupReason.NO_ANSWER.with(ANSWERS_WITHIN))
        : new StepResult.Waiting(BackupReason.NOT_BEGUN.with());
  }

  private StepResult made(BackupReport report, Instant copied) {
    Optional<RestoreTestResult> proof = report.proof().filter(it -> !it.ended().isBefore(copied));
    if (proof.filter(it -> !it.fault().isEmpty()).isPresent()) {
      return failed(BackupReason.PROOF_FAILED.with(text.words(copied), proof.get().fault()));
    }
    if (report.window().filter(it -> it.has(copied.getEpochSecond())).isEmpty()) {
      return new StepResult.Waiting(BackupReason.NOT_ARCHIVED.with());
    }
    return new StepResult.Done(
        List.of(
            BackupReason.COPIED.with(text.words(copied)),
            proof
                .map(it -> BackupReason.PROVED.with(it.took()))
                .orElse(BackupReason.NO_PROOF.with())));
  }

  static StepResult failed(StepReason why) {
    return new StepResult.Blocked(why, true, List.of());
  }
}
