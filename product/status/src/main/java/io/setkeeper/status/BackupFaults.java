package io.setkeeper.status;

import io.setkeeper.core.backup.PauseWritesSetting;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.MongodContainer;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.manifests.model.SpareMember;
import io.setkeeper.manifests.template.BackupDisk;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.HeldRetention;
import io.setkeeper.mongodb.backup.Integrity;
import io.setkeeper.mongodb.backup.RecoveryTime;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.SecondReport;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.BackupSource;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.system.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * The failures of a replica set's base backups, oplog archive and restore tests. Pure.
 *
 * @param pods none if they are not known
 * @param replicas those of the StatefulSet. A new set has fewer pods
 */
public record BackupFaults(BackupReport report, List<Pod> pods, int replicas, Instant now) {
  /** The time after the start of the last mongod in which a backup process reports. */
  private static final Duration FIRST_REPORT = Duration.ofMinutes(10);

  /** The time without a report after which the first base backup is no longer in progress. */
  private static final Duration FIRST_BACKUP = Duration.ofDays(1);

  /** A variable of restic or of a storage, which a remedy asks to change. */
  private static final Pattern VARIABLE = Pattern.compile("\\b(RESTIC|AWS|AZURE|GOOGLE)_[A-Z]");

  private static final String NEW_VARIABLES =
      "The backup is retried automatically. If you change the backups' Secret, restart the pods, which read it when they start (docs/reference/backups.md#storage-errors).";

  /** The pods that should report. Those of a migration can't before the first one has synced. */
  public static List<Pod> podsOf(Snapshot snapshot) {
    return snapshot.join().isEmpty()
            || snapshot.mongods().values().stream()
                .anyMatch(it -> it instanceof Mongod.InSet in && in.state().readable())
        ? snapshot.pods()
        : List.of();
  }

  /** The failures, the worst first, given the command that requests a base backup. */
  public List<Diagnostic> warnings(String backupNow) {
    boolean isRunning =
        !report.progress().step().isEmpty() && report.at().plus(ReportText.SILENCE).isAfter(now);
    String retry =
        "The backup container's log has the details. "
            + (isRunning
                ? "A new base backup is in progress, so wait for its result"
                : "After you fix the cause, take a new base backup: " + backupNow);
    List<Diagnostic> all = new ArrayList<>();
    report
        .loss()
        .ifPresent(it ->
            all.add(
                StatusCode.BACKUP_LOST.warning(
                    it.text(report),
                    "Find out what deleted them (docs/operate/troubleshooting.md#backups-have-disappeared). Old backups are kept until you acknowledge the loss: "
                        + backupNow.replace("backup now", "backup acknowledge"))));
    report
        .restoreTest()
        .map(RestoreTestResult::fault)
        .filter(it -> !it.isEmpty())
        .map("the last restore test failed: "::concat)
        .ifPresent(it -> all.add(StatusCode.RESTORE_TEST_FAILED.warning(it, retry)));
    String trouble = isForming() ? BackupReport.POSTPONED + report.trouble() : report.trouble();
    // The stored report marks a postponement only by this prefix.
    boolean isPostponed = trouble.startsWith(BackupReport.POSTPONED);
    boolean lacksMember = trouble.endsWith(BackupReport.NO_SPARE_MEMBER);
    String addMember = PauseWritesSetting.withoutSpareMember(replicas);
    if (!trouble.isEmpty() && !isPostponed) {
      all.add(
          StatusCode.BACKUP_FAILED.warning(
              "backups are failing: " + trouble,
              lacksMember ? addMember : VARIABLE.matcher(trouble).find() ? NEW_VARIABLES : retry));
    }
    if (report.window().filter(it -> ReportText.hasStopped(it, now)).isPresent()) {
      all.add(
          StatusCode.OPLOG_ARCHIVING_STOPPED.warning(
              "oplog archiving has stopped, so recent writes can't be restored", retry));
    }
    if (ReportText.isUnconfirmed(report, now)) {
      all.add(
          StatusCode.BACKUP_UNCONFIRMED.warning(
              "the backups can't be confirmed in the repository, so it is unknown whether they can be restored",
              "Check the storage. The backup container's log has the details."));
    }
    if (isSilent()) {
      all.add(
          StatusCode.BACKUP_MISSING.warning(
              "there is no backup, and no backup container reports any progress", retry));
    }
    report
        .integrity()
        .flatMap(Integrity::damage)
        .ifPresent(it -> all.add(damaged("the backup repository", it, backupNow)));
    report
        .recovery()
        .flatMap(it -> it.missedTarget().map(target -> tooSlow(it, target, backupNow)))
        .ifPresent(all::add);
    report
        .second()
        .map(SecondReport::fault)
        .filter(it -> !it.isEmpty())
        .ifPresent(it ->
            all.add(
                StatusCode.SECOND_REPOSITORY_FAILED.warning(
                    "the second repository has a problem: " + it,
                    "Check its storage and its Secret, which the pods read when they start (docs/backup/repositories.md).")));
    for (HeldRetention held : report.heldRetentions()) {
      all.add(
          StatusCode.BACKUP_RETENTION_HELD.warning(
              held.text(),
              "If the manifests are outdated, set the retention again (docs/backup/configure.md#retention). To delete those backups: "
                  + backupNow.replace(
                      "backup now", "backup acknowledge --retention " + held.wanted())));
    }
    for (String fault : report.maintenanceFaults()) {
      all.add(
          StatusCode.REPOSITORY_MAINTENANCE_FAILED.warning(
              fault,
              "Check the repository with `restic check`. The task is retried at least once an hour."));
    }
    if (report.progress().neededWorkGi() > 0) {
      all.add(
          StatusCode.BACKUP_WORK_SPACE.warning(
              "a base backup needs more than 70% of the room in its work directory, and fails once the data has outgrown it",
              BackupDisk.remedy(report.progress().neededWorkGi() + "Gi")));
    }
    if (isPostponed) {
      all.add(
          StatusCode.BACKUP_POSTPONED.warning(
              trouble,
              lacksMember && replicas < 3 ? addMember : "The backup is retried automatically."));
    }
    return List.copyOf(all);
  }

  /** The warning that no base backup is possible, until an attempt has reported the same. */
  Optional<Diagnostic> withoutSpareMember(JsonNode statefulSet, Mongod primary) {
    boolean hasNone =
        primary instanceof Mongod.InSet in
            && in.writable()
            && BackupSource.toCopy(in, BackupSource.foreignByName(in)).isEmpty();
    return SpareMember.missingIn(statefulSet)
        .filter(_ -> hasNone && !report.trouble().endsWith(BackupReport.NO_SPARE_MEMBER))
        .map(remedy ->
            StatusCode.BACKUP_IMPOSSIBLE.warning(
                "the set has no member to spare, so it can take no base backup", remedy));
  }

  private static Diagnostic damaged(String repository, Integrity.Damage damage, String backupNow) {
    return StatusCode.BACKUP_DAMAGED.warning(
        repository + " is damaged: " + damage.text(),
        "Repair it (docs/operate/troubleshooting.md#the-repository-is-damaged). Then take a base backup, which also repeats the check: "
            + backupNow);
  }

  private Diagnostic tooSlow(RecoveryTime time, Duration target, String backupNow) {
    String missed =
        "a restore would take about %s, but the target is %s: "
            .formatted(DurationText.rounded(time.estimate()), DurationText.rounded(target));
    String raise =
        "Raise " + BackupSettings.RECOVERY_TIME + " (the chart's backup.recoveryTime), or ";
    if (time.withoutOplog().compareTo(target) >= 0) {
      return StatusCode.RECOVERY_TIME_EXCEEDED.warning(
          missed + "the base backup alone takes " + DurationText.rounded(time.withoutOplog()),
          raise + "use faster storage or more shards.");
    }
    return StatusCode.RECOVERY_TIME_EXCEEDED.warning(
        missed
            + "replaying the oplog takes %s, and %s"
                .formatted(DurationText.rounded(time.replay()), whyNoBackup()),
        raise + "take base backups more often. To take one now: " + backupNow);
  }

  private String whyNoBackup() {
    if (!report.progress().step().isEmpty()) {
      return "a base backup or its restore test is still running";
    }
    return report.trouble().isEmpty()
        ? "additional base backups are taken at most once an hour, and only if they save a tenth of the time"
        : "no new base backup can be taken";
  }

  /** A new set has no member to copy until its third pod has started and joined. */
  private boolean isForming() {
    return report.trouble().equals(BackupReport.NO_SPARE_MEMBER)
        && report.window().isEmpty()
        && lastStart().filter(it -> !it.plus(FIRST_REPORT).isBefore(now)).isPresent();
  }

  private boolean isSilent() {
    return report.window().isEmpty()
        && report.at().plus(FIRST_BACKUP).isBefore(now)
        && lastStart().filter(it -> it.plus(FIRST_REPORT).isBefore(now)).isPresent();
  }

  private Optional<Instant> lastStart() {
    return pods.stream()
        .flatMap(pod -> pod.mongod().stream())
        .map(MongodContainer::since)
        .max(Comparator.naturalOrder());
  }
}
