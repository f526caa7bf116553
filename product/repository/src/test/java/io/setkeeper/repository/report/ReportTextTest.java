package io.setkeeper.repository.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.BaseBackupProgress;
import io.setkeeper.mongodb.backup.EarlierSet;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.Window;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReportTextTest {
  private static final Instant NOW = Instant.parse("2026-12-17T09:00:00Z");
  private static final ReportText TEXT = new ReportText(NOW, ZoneOffset.UTC);
  private static final BackupReport VERIFIED =
      new BackupReport(
          NOW,
          List.of(
              new Window(
                  Instant.parse("2026-12-10T03:00:12Z").getEpochSecond(),
                  NOW.minusSeconds(40).getEpochSecond())),
          Optional.of(NOW),
          Optional.of(
              new RestoreTestResult(
                  Instant.parse("2026-12-17T03:41:00Z"), Duration.ofSeconds(252), "")),
          "");

  private static BackupReport nothing(String trouble) {
    return new BackupReport(NOW, List.of(), Optional.empty(), Optional.empty(), trouble);
  }

  @Test
  void verifiedBackups() {
    assertThat(TEXT.of("rs0", VERIFIED))
        .isEqualTo(
            "rs0 can be restored to any point in time since 10 December 2026 03:00:12 UTC. Last restore test: today 03:41:00 UTC, in 4 min 12 s, identical.");
  }

  @Test
  void aBackupThatIsInProgressSaysWhatItsLockHoldsUpUntilItsProcessIsSilent() {
    BaseBackupProgress progress =
        BaseBackupProgress.NONE
            .withStep("Copying the files")
            .with(
                new BaseBackupProgress.Lock(
                    "mongo-2", NOW.minusSeconds(60), NOW, true, "shop.orders"));
    BackupReport report = BackupReport.parse(VERIFIED.withProgress(progress).json()).orElseThrow();

    assertThat(TEXT.of("rs0", report))
        .endsWith(
            "A base backup is in progress: copying the files. It has locked mongo-2 since today 08:59:00 UTC, so drains, rollouts and the index build on shop.orders wait.");
    assertThat(new ReportText(NOW.plusSeconds(600), ZoneOffset.UTC).of("rs0", report))
        .doesNotContain("in progress", "locked");
  }

  @Test
  void aFailedRestoreTest() {
    BackupReport failed =
        new BackupReport(
            NOW,
            VERIFIED.windows(),
            VERIFIED.copied(),
            Optional.of(new RestoreTestResult(NOW, Duration.ofSeconds(9), "shop.orders differ")),
            "");

    assertThat(TEXT.of("rs0", failed))
        .endsWith("Last restore test: today 09:00:00 UTC, in 9 s, FAILED: shop.orders differ.");
  }

  @Test
  void anArchiveThatHasStopped() {
    ReportText later = new ReportText(NOW.plusSeconds(600), ZoneOffset.UTC);

    assertThat(later.of("rs0", VERIFIED))
        .startsWith(
            "rs0 can be restored to any point in time from 10 December 2026 03:00:12 UTC to today 08:59:20 UTC; oplog archiving stopped at that time.");
  }

  @Test
  void noBackupYet() {
    assertThat(TEXT.of("rs0", nothing("")))
        .isEqualTo("rs0 can't be restored yet: the first base backup has not finished.");
    assertThat(TEXT.of("rs0", nothing("the disk is full")))
        .isEqualTo("rs0 can't be restored yet: the disk is full.");
  }

  @Test
  void beforeTheFirstReportNothingIsKnown() {
    assertThat(TEXT.of("rs0", BackupReport.NONE))
        .isEqualTo("The backup status of rs0 has not been reported yet.");
  }

  @Test
  void aGapInTheArchiveIsTold() {
    List<Window> windows = List.of(new Window(0, 7), VERIFIED.windows().getFirst());

    assertThat(
            TEXT.of(
                "rs0",
                new BackupReport(NOW, windows, VERIFIED.copied(), VERIFIED.restoreTest(), "")))
        .endsWith("identical. The archive has a gap after 1 January 1970 00:00:07 UTC.");
  }

  private static BackupReport after(int earlierSets) {
    List<EarlierSet> earlier =
        IntStream.range(0, earlierSets)
            .mapToObj(i -> new EarlierSet("set" + i, new Window(10L * i, 10L * i + 7)))
            .toList();
    List<Window> windows =
        Stream.concat(earlier.stream().map(EarlierSet::seconds), VERIFIED.windows().stream())
            .toList();
    return new BackupReport(NOW, windows, VERIFIED.copied(), VERIFIED.restoreTest(), "")
        .withEarlier(earlier);
  }

  @Test
  void anEarlierReplicaSetIsNamedInsteadOfAGap() {
    assertThat(TEXT.of("rs0", after(1)))
        .endsWith(
            "identical. The earlier replica set set0 can be restored from 1 January 1970 00:00:00 UTC"
                + " to 1 January 1970 00:00:07 UTC.");
  }

  @Test
  void ofManyEarlierReplicaSetsTheLastAreNamed() {
    assertThat(TEXT.of("rs0", after(5)))
        .containsSubsequence("set4", "set3", "set2")
        .doesNotContain("set1")
        .endsWith("The JSON output of status lists 2 more.");
  }

  @Test
  void theProgressOfARestoreCountsDownFromItsEstimate() {
    assertThat(ReportText.estimate(Optional.of(Duration.ofSeconds(252)), Duration.ofSeconds(30)))
        .isEqualTo("30 s so far. About 4 min left");
    assertThat(ReportText.estimate(Optional.of(Duration.ofSeconds(252)), Duration.ofMinutes(5)))
        .endsWith("longer than estimated");
  }

  /** The text for a report that has passed through the sidecar. */
  private static String keeping(int days, Window older, List<EarlierSet> earlier) {
    List<Window> windows = List.of(older, VERIFIED.windows().getFirst());
    Optional<Duration> period = Optional.of(Duration.ofDays(days));
    BackupReport sent =
        new BackupReport(NOW, windows, VERIFIED.copied(), VERIFIED.restoreTest(), "")
            .withEarlier(earlier)
            .withPeriod(period);
    return TEXT.of("rs0", BackupReport.parse(sent.withAt(NOW).json()).orElseThrow());
  }

  @Test
  void whatIsMissingBeforeThePeriodIsNoGap() {
    Window older = new Window(0, 7);

    assertThat(keeping(7, older, List.of()))
        .endsWith("identical. Older base backups go back to 1 January 1970 00:00:00 UTC.");
    assertThat(keeping(8, older, List.of())).contains("The archive has a gap");
    assertThat(keeping(7, older, List.of(new EarlierSet("lost", older)))).doesNotContain("Older");
  }

  @Test
  void aRefusalNamesOnlyTheLastOfManyWindows() {
    List<Window> windows =
        IntStream.range(0, 40).mapToObj(i -> new Window(60L * i, 60L * i + 7)).toList();

    assertThat(TEXT.instead(windows))
        .startsWith("It can be restored to any point in time from 1 January 1970 00:36:00 UTC")
        .endsWith(
            "go back to 1 January 1970 00:00:00 UTC or further. List them: setkeeper backup list");
  }

  @Test
  void aDisabledRestoreTestIsNotAnnounced() {
    assertThat(
            TEXT.of(
                "shop", VERIFIED.withRestoreTest(Optional.empty()).withIsRestoreTestDisabled(true)))
        .endsWith("UTC. The restore test is disabled.");
  }
}
