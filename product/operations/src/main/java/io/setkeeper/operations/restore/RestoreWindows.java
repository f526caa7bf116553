package io.setkeeper.operations.restore;

import io.setkeeper.backup.BackupFailure;
import io.setkeeper.backup.report.ReportText;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.operations.OperationTarget;
import io.setkeeper.operations.StepResult;
import io.setkeeper.remote.Environment;
import io.setkeeper.status.backup.BackupFolder;
import io.setkeeper.status.backup.SetBackups;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The check that the repository has a second, before anything is created for its restore. */
record RestoreWindows(OperationTarget target, Environment environment, ZoneId zone) {
  /** The oplog is archived every minute, so a recent second may take as long to get there. */
  private static final Duration ARCHIVED_WITHIN = Duration.ofMinutes(3);

  /** The wait for a second that the repository lacks, or its refusal; empty if it may have it. */
  Optional<StepResult> missing(JsonNode statefulSet, Instant second) throws InterruptedException {
    Optional<BackupFolder> folder = SetBackups.folder(statefulSet);
    if (folder.isPresent()) {
      return missingIn(read(folder.get()), second);
    }
    // Without a primary no process reports, and a report may lack the oldest seconds. Then the
    // restoring pod reads the repository itself.
    BackupReport report = SetBackups.report(target.set().pods(target.kube()).stream());
    return report.decides(second.getEpochSecond())
        ? missingIn(report.windows(), second)
        : Optional.empty();
  }

  /** Only a sandbox's repository can be read from here. */
  private List<Window> read(BackupFolder folder) throws InterruptedException {
    String of = target.set().namespace() + "/" + target.set().name();
    try {
      return folder.repository(of, environment).list().windows();
    } catch (BackupFailure e) {
      throw folder.refusal(e);
    }
  }

  Optional<StepResult> missingIn(List<Window> windows, Instant second) {
    if (windows.stream().anyMatch(window -> window.has(second.getEpochSecond()))) {
      return Optional.empty();
    }
    Instant now = target.clock().instant();
    boolean isOnItsWay =
        !windows.isEmpty()
            && second.getEpochSecond() > windows.getLast().to()
            && second.isBefore(now)
            && second.plus(ARCHIVED_WITHIN).isAfter(now);
    ReportText text = new ReportText(now, zone);
    return Optional.of(
        isOnItsWay
            ? new StepResult.Waiting(RestoreReason.ARCHIVE_PENDING.with())
            : StepResult.Blocked.refused(
                RestoreReason.OUTSIDE_WINDOWS.with(text.words(second), text.instead(windows))));
  }
}
