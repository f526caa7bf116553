package io.setkeeper.keeper;

import io.setkeeper.core.backup.FinalArchiveResult;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.BaseBackupProgress;
import io.setkeeper.mongodb.backup.Integrity;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.Window;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A listener that makes Events of what a person should know about the backups. It reads the last
 * report in each pass, so it also notices when the reports stop. A warning is repeated once a day,
 * because Kubernetes keeps Events for an hour.
 */
final class BackupEvents implements ControlLoop.Listener {
  private static final Logger log = LoggerFactory.getLogger(BackupEvents.class);
  private static final Duration REPEAT = Duration.ofDays(1);

  /** The archive is saved every minute. */
  private static final Duration ARCHIVE_STOPPED = Duration.ofMinutes(10);

  /** A nightly base backup takes a while. */
  private static final Duration COPY_MISSING = Duration.ofHours(26);

  /** As for the alert: the restore tests of two nights are missing. */
  private static final Duration RESTORE_TEST_MISSING = Duration.ofHours(50);

  /** After this time, a locked member is not ready. */
  private static final Duration LONG_LOCK = Duration.ofSeconds(10);

  private final Supplier<Optional<BackupReport>> latest;
  private final Consumer<EventRecorder.Note> write;
  private final InstantSource clock;
  private final Map<String, Said> warnings = new HashMap<>();
  private Optional<BackupReport> before = Optional.empty();
  private Optional<Instant> begun = Optional.empty();
  private Instant lockSaid = Instant.MIN;

  /** A warning that was written. */
  private record Said(String text, Instant at) {}

  /**
   * @param latest the last report of this pod's backup process; empty if another pod's process
   *     makes the backups
   * @param write writes an Event on the StatefulSet; it does not block
   * @param clock the time of day
   */
  BackupEvents(
      Supplier<Optional<BackupReport>> latest,
      Consumer<EventRecorder.Note> write,
      InstantSource clock) {
    this.latest = latest;
    this.write = write;
    this.clock = clock;
  }

  @Override
  public void taken(Reconciliation step, Instant passBegun) {
    check();
  }

  /** Logs the state of the archive at the shutdown of the set, and returns its Event. */
  static EventRecorder.Note atShutdown(FinalArchiveResult result) {
    if (result.isComplete()) {
      log.info("{}", result.message());
      return new EventRecorder.Note(false, "backup-archive-complete", result.message());
    }
    String text =
        result.message() + ". Keep the volumes, and start the set again to back up their data";
    log.warn("{}", text);
    return new EventRecorder.Note(true, "backup-archive-incomplete", text);
  }

  /** Compares the last report with the one before. */
  void check() {
    Optional<BackupReport> report = latest.get();
    Instant now = clock.instant();
    begun = report.isPresent() ? begun.or(() -> Optional.of(now)) : Optional.empty();
    report.ifPresent(it -> {
      before.ifPresent(old -> {
        reportRestoreTest(old, it);
        reportGap(old, it);
      });
      warn("backup-proof-missing", unverified(it, now), now);
      warn("backup-proof-failed", it.restoreTest().flatMap(BackupEvents::failure), now);
      warn("backup-snapshot-failed", withoutSnapshot(it), now);
      warn("backup-maintenance-failed", maintenance(it), now);
      warn(
          "backup-damaged",
          it.integrity()
              .flatMap(Integrity::damage)
              .map(damage -> "The backup repository is damaged: " + damage.text()),
          now);
      warn(
          "backup-lost",
          it.loss()
              .map(loss ->
                  "Backup loss: %s. setkeeper status shows what to do".formatted(loss.text(it))),
          now);
      reportLock(it, now);
      warn("backup-missing", missing(it, now), now);
      warn("backup-archive-stopped", stopped(it, now), now);
    });
    before = report;
  }

  private void reportRestoreTest(BackupReport old, BackupReport report) {
    Optional<Instant> known = old.restoreTest().map(RestoreTestResult::ended);
    report
        .restoreTest()
        .filter(restoreTest ->
            restoreTest.fault().isEmpty()
                && known.filter(at -> !restoreTest.ended().isAfter(at)).isEmpty())
        .ifPresent(restoreTest -> {
          String text =
              ("The backups can be restored%s: the restore test took %d s, and found"
                      + " identical data")
                  .formatted(
                      report
                          .window()
                          .map(window ->
                              " to any point in time since " + Instant.ofEpochSecond(window.from()))
                          .orElse(""),
                      restoreTest.took().toSeconds());
          log.info("{}", text);
          write.accept(new EventRecorder.Note(false, "backup-proved", text));
        });
  }

  /** After a gap, the last window is another one. If old backups go, it only begins later. */
  private void reportGap(BackupReport old, BackupReport report) {
    List<Window> windows = report.windows();
    if (windows.size() > 1
        && old.loss().equals(report.loss())
        && old.window().filter(it -> it.to() < windows.getLast().from()).isPresent()) {
      String text =
          "The oplog archive has a gap: point-in-time recovery is not possible between %s and %s"
              .formatted(
                  Instant.ofEpochSecond(windows.get(windows.size() - 2).to()),
                  Instant.ofEpochSecond(windows.getLast().from()));
      log.warn("{}", text);
      write.accept(new EventRecorder.Note(true, "backup-archive-gap", text));
    }
  }

  /** A long lock is no fault, but those whom it holds up should find the reason. */
  private void reportLock(BackupReport report, Instant now) {
    Optional<BaseBackupProgress.Lock> held =
        report.progress().lock().filter(lock -> lock.holds(now));
    held.filter(lock -> now.isAfter(lock.from().plus(LONG_LOCK)) && lock.from().isAfter(lockSaid))
        .ifPresent(lock -> {
          lockSaid = lock.from();
          String text =
              ("A backup has locked %s since %s. Until it has caught up, its pod is not ready,"
                      + " and drains, rollouts and index builds wait for it")
                  .formatted(lock.pod(), lock.from());
          log.info("{}", text);
          write.accept(new EventRecorder.Note(false, "backup-locks-member", text));
        });
    warn(
        "backup-holds-index-build",
        held.filter(lock -> !lock.builds().isEmpty() && now.isAfter(lock.from().plus(LONG_LOCK)))
            .map(lock ->
                "The index build on %s waits for %s, which a backup has locked"
                    .formatted(lock.builds(), lock.pod())),
        now);
  }

  private Optional<String> unverified(BackupReport report, Instant now) {
    return report
        .restoreTest()
        .map(RestoreTestResult::ended)
        .or(() -> begun)
        .filter(
            last -> !report.isRestoreTestDisabled() && now.isAfter(last.plus(RESTORE_TEST_MISSING)))
        .map("The backups have not been restore-tested since %s"::formatted);
  }

  private static Optional<String> failure(RestoreTestResult restoreTest) {
    return restoreTest.fault().isEmpty()
        ? Optional.empty()
        : Optional.of(
            "The restore test of the backups failed at %s: %s"
                .formatted(restoreTest.ended(), restoreTest.fault()));
  }

  private static Optional<String> withoutSnapshot(BackupReport report) {
    return Optional.of(report.snapshotFault())
        .filter(why -> !why.isEmpty())
        .map("The backup copies the files, because the VolumeSnapshot has failed: %s"::formatted);
  }

  private static Optional<String> maintenance(BackupReport report) {
    return Optional.of(String.join("; ", report.maintenanceFaults()))
        .filter(faults -> !faults.isEmpty())
        .map("The maintenance of the backup repository failed: "::concat);
  }

  private Optional<String> missing(BackupReport report, Instant now) {
    Instant last = report.copied().or(() -> begun).orElse(now);
    return now.isBefore(last.plus(COPY_MISSING))
        ? Optional.empty()
        : Optional.of(
            "There has been no base backup for a day%s"
                .formatted(report.trouble().isEmpty() ? "" : ": " + report.trouble()));
  }

  private static Optional<String> stopped(BackupReport report, Instant now) {
    return report
        .window()
        .map(window -> Instant.ofEpochSecond(window.to()))
        .filter(to -> now.isAfter(to.plus(ARCHIVE_STOPPED)))
        .map(to ->
            "The oplog has not been archived since %s, so nothing later can be restored%s"
                .formatted(to, report.trouble().isEmpty() ? "" : ": " + report.trouble()));
  }

  private void warn(String rule, Optional<String> text, Instant now) {
    Optional<Said> said = Optional.ofNullable(warnings.get(rule));
    if (text.isEmpty()) {
      warnings.remove(rule);
    } else if (said.filter(it -> now.isBefore(it.at().plus(REPEAT))).isEmpty()
        || !said.map(Said::text).equals(text)) {
      warnings.put(rule, new Said(text.get(), now));
      log.warn("{}", text.get());
      write.accept(new EventRecorder.Note(true, rule, text.get()));
    }
  }
}
