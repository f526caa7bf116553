package io.setkeeper.status;

import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.MongodContainer;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.status.problem.ProblemText;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The failures of a replica set's base backups, oplog archive and restore tests. Pure.
 *
 * @param pods none if they are not known
 */
public record BackupFaults(BackupReport report, List<Pod> pods, Instant now) {
  /** The time after the start of the last mongod in which a backup process reports. */
  private static final Duration FIRST_REPORT = Duration.ofMinutes(10);

  /** The time without a report after which the first base backup is no longer in progress. */
  private static final Duration FIRST_BACKUP = Duration.ofDays(1);

  /** The pods that should report. Those of a migration can't before the first one has synced. */
  public static List<Pod> podsOf(Snapshot snapshot) {
    return snapshot.join().isEmpty()
            || snapshot.mongods().values().stream()
                .anyMatch(it -> it instanceof Mongod.InSet in && in.state().readable())
        ? snapshot.pods()
        : List.of();
  }

  /** A sentence for each failure, the worst first. */
  public List<String> all() {
    return Stream.of(
            failures(),
            report.maintenanceFaults().stream(),
            Stream.of(report.trouble()).filter(BackupFaults::isPostponed))
        .flatMap(Function.identity())
        .toList();
  }

  private static boolean isPostponed(String trouble) {
    return trouble.startsWith(BackupReport.POSTPONED);
  }

  private Stream<String> failures() {
    return Stream.of(
            report
                .proof()
                .map(RestoreTestResult::fault)
                .filter(it -> !it.isEmpty())
                .map("the last restore test failed: "::concat),
            Optional.of(report.trouble())
                .filter(it -> !it.isEmpty() && !isPostponed(it))
                .map("backups are failing: "::concat),
            report
                .window()
                .filter(it -> ReportText.hasStopped(it, now))
                .map(_ -> "oplog archiving has stopped, so recent writes can't be restored"),
            Optional.of("there is no backup, and no backup container reports any progress")
                .filter(_ -> isSilent()))
        .flatMap(Optional::stream);
  }

  /** The failures with their remedy, given the command that requests a base backup. */
  public List<ProblemText> warnings(String backupNow) {
    return all().stream().map(it -> new ProblemText(it, List.of(), remedy(it, backupNow))).toList();
  }

  private String remedy(String fault, String backupNow) {
    if (isPostponed(fault)) {
      return "The backup is retried automatically.";
    }
    return report.maintenanceFaults().contains(fault)
        ? "Check the repository with `restic check`. The task is retried at least once an hour."
        : "The backup container's log has the details. After you fix the cause, take a new base backup: "
            + backupNow;
  }

  private boolean isSilent() {
    return report.window().isEmpty()
        && report.at().plus(FIRST_BACKUP).isBefore(now)
        && pods.stream()
            .flatMap(pod -> pod.mongod().stream())
            .map(MongodContainer::since)
            .max(Comparator.naturalOrder())
            .filter(it -> it.plus(FIRST_REPORT).isBefore(now))
            .isPresent();
  }
}
