package io.setkeeper.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.BaseBackupProgress;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.Window;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackupEventsTest {
  private static final Instant BEGIN = Instant.parse("2026-12-17T12:00:00Z");
  private final List<EventRecorder.Note> written = new ArrayList<>();
  private Instant now = BEGIN;
  private Optional<BackupReport> latest = Optional.empty();
  private final BackupEvents events = new BackupEvents(() -> latest, written::add, () -> now);

  /** Reports backups that are up to date. */
  private void report(Optional<RestoreTestResult> restoreTest) {
    latest =
        Optional.of(
            new BackupReport(
                now,
                List.of(new Window(BEGIN.getEpochSecond(), now.getEpochSecond())),
                Optional.of(BEGIN),
                restoreTest,
                ""));
    events.check();
  }

  private void check(Duration later) {
    now = now.plus(later);
    events.check();
  }

  private List<String> rules() {
    return written.stream().map(EventRecorder.Note::rule).toList();
  }

  private static Optional<RestoreTestResult> restoreTest(String fault) {
    return Optional.of(new RestoreTestResult(BEGIN, Duration.ofSeconds(42), fault));
  }

  private void lock(String builds) {
    report(Optional.empty());
    BaseBackupProgress.Lock lock = new BaseBackupProgress.Lock("mongo-2", BEGIN, now, true, builds);
    latest = latest.map(it -> it.withProgress(BaseBackupProgress.NONE.with(lock)));
  }

  @Test
  void aLongLockIsOneNoteAndAnIndexBuildThatWaitsForItIsAWarning() {
    lock("");
    check(Duration.ofSeconds(2));
    assertThat(written).isEmpty();

    check(Duration.ofSeconds(20));
    lock("shop.orders");
    check(Duration.ofSeconds(20));
    check(Duration.ofSeconds(20));

    assertThat(rules()).containsExactly("backup-locks-member", "backup-holds-index-build");
    assertThat(written).extracting(EventRecorder.Note::warning).containsExactly(false, true);
    assertThat(written.getLast().text()).contains("shop.orders", "mongo-2");
  }

  @Test
  void aFailedSnapshotIsOneWarning() {
    latest =
        Optional.of(
            new BackupReport(now, List.of(), Optional.of(now), Optional.empty(), "")
                .withSnapshotFault("no class"));

    check(Duration.ZERO);
    check(Duration.ofMinutes(1));

    assertThat(rules()).containsExactly("backup-snapshot-failed");
    assertThat(written.getFirst().text()).endsWith("no class");
  }

  @Test
  void eachRestoreTestIsAnEventWithTheSecondsThatCanBeRestored() {
    report(Optional.empty());
    report(restoreTest(""));
    report(restoreTest(""));

    report(Optional.of(new RestoreTestResult(BEGIN.plusSeconds(60), Duration.ofSeconds(7), "")));

    assertThat(rules()).containsExactly("backup-proved", "backup-proved");
    assertThat(written.getLast()).asString().contains("since 2026-12-17T12:00:00Z", "7 s");
    assertThat(written.getFirst().warning()).isFalse();
  }

  @Test
  void aRestoreTestFromBeforeTheSidecarsStartIsNoEvent() {
    report(restoreTest(""));

    assertThat(written).isEmpty();
  }

  @Test
  void aFailedRestoreTestIsAWarningOnceADay() {
    report(restoreTest("shop.orders differ"));
    report(restoreTest("shop.orders differ"));
    assertThat(written).singleElement().asString().contains("shop.orders differ");

    now = now.plus(Duration.ofDays(1));
    report(restoreTest("shop.orders differ"));
    assertThat(rules()).containsExactly("backup-proof-failed", "backup-proof-failed");
  }

  @Test
  void aProcessThatReportsNoMoreHasStoppedToArchive() {
    report(Optional.empty());
    check(Duration.ofMinutes(9));
    assertThat(written).isEmpty();

    check(Duration.ofMinutes(2));
    assertThat(rules()).containsExactly("backup-archive-stopped");

    report(Optional.empty());
    check(Duration.ofMinutes(11));
    assertThat(rules()).containsExactly("backup-archive-stopped", "backup-archive-stopped");
  }

  @Test
  void aDayWithoutACopyIsAWarningAlsoIfThereHasNeverBeenOne() {
    latest = Optional.of(BackupReport.NONE.withAt(now));
    events.check();
    check(Duration.ofHours(25));
    assertThat(written).isEmpty();

    check(Duration.ofHours(2));
    assertThat(rules()).containsExactly("backup-missing");
  }

  @Test
  void besideOtherMembersThereIsNothingToSay() {
    report(Optional.empty());
    latest = Optional.empty();

    check(Duration.ofDays(2));

    assertThat(written).isEmpty();
  }

  @Test
  void twoNightsWithoutARestoreTestAreAWarning() {
    now = now.plus(Duration.ofHours(49));
    report(restoreTest(""));
    assertThat(rules()).doesNotContain("backup-proof-missing");

    now = now.plus(Duration.ofHours(2));
    report(restoreTest(""));
    assertThat(rules()).contains("backup-proof-missing");
  }

  @Test
  void aDisabledRestoreTestIsNotMissingButABaseBackupIs() {
    latest = Optional.of(BackupReport.NONE.withAt(now).withIsRestoreTestDisabled(true));
    events.check();
    check(Duration.ofDays(3));

    assertThat(rules()).containsExactly("backup-missing");
  }

  @Test
  void aGapIsAWarningOnce() {
    report(Optional.empty());
    long begin = BEGIN.getEpochSecond();
    List<Window> windows = List.of(new Window(begin, begin + 1), new Window(begin + 9, begin + 10));
    latest = Optional.of(new BackupReport(now, windows, Optional.of(BEGIN), Optional.empty(), ""));

    events.check();
    events.check();

    assertThat(written)
        .singleElement()
        .asString()
        .contains("backup-archive-gap", "12:00:01Z and 2026-12-17T12:00:09Z");
  }

  @Test
  void theDeletionOfOldBackupsIsNoGap() {
    long begin = BEGIN.getEpochSecond();
    Window weekly = new Window(begin - 900, begin - 800);
    for (long from : List.of(begin - 200, begin - 100)) {
      List<Window> windows = List.of(weekly, new Window(from, begin));
      latest =
          Optional.of(new BackupReport(now, windows, Optional.of(BEGIN), Optional.empty(), ""));
      events.check();
    }

    assertThat(written).isEmpty();
  }

  @Test
  void aLossIsOneWarningWithItsTimes() {
    latest =
        BackupReport.parse(
            "{at: 1, windows: [], trouble: '', loss: {noticed: 99, what: ['snapshots'], times: [{from: 0, to: 60}], traced: true}}");
    check(Duration.ZERO);
    check(Duration.ofHours(1));

    assertThat(rules()).containsExactly("backup-lost");
    assertThat(written.getFirst().warning()).isTrue();
    assertThat(written.getFirst().text())
        .contains(
            "from 1970-01-01T00:00:00Z to 1970-01-01T00:01:00Z. No second repository has them");
  }

  @Test
  void failedMaintenanceIsOneWarning() {
    latest =
        BackupReport.parse(
            "{at: 1, windows: [], trouble: '', maintenanceFaults: ['a snapshot is unreadable']}");
    check(Duration.ZERO);
    check(Duration.ofHours(1));

    assertThat(written)
        .containsExactly(
            new EventRecorder.Note(
                true,
                "backup-maintenance-failed",
                "The maintenance of the backup repository failed: a snapshot is unreadable"));
  }
}
