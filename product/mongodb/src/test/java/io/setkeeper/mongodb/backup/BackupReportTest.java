package io.setkeeper.mongodb.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackupReportTest {
  private static final Instant NOW = Instant.parse("2026-12-17T09:00:00Z");
  private static final BackupReport FULL =
      new BackupReport(
          NOW,
          List.of(new Window(1, 2), new Window(1_797_000_000L, 1_797_500_000L)),
          Optional.of(NOW.minusSeconds(3600)),
          Optional.of(
              new RestoreTestResult(NOW, Duration.ofSeconds(252), "shop.\"orders\" differ")),
          "the disk is full");

  @Test
  void aReportIsReadAsItWasWritten() {
    BackupReport empty = new BackupReport(NOW, List.of(), Optional.empty(), Optional.empty(), "");

    assertThat(BackupReport.parse(FULL.json())).contains(FULL);
    assertThat(BackupReport.parse(empty.json())).contains(empty);
  }

  @Test
  void theProgressOfACopyReachesThePod() {
    BackupReport report =
        FULL.withProgress(
            new BaseBackupProgress(
                "Running the restore test",
                Optional.of(
                    new BaseBackupProgress.Lock("db-2", NOW, NOW.plusSeconds(3), false, "")),
                Optional.of(new BaseBackupProgress.Failure(NOW, "no space")),
                Optional.empty(),
                0,
                "a copy in the work directory, because the member's volume is nearly full",
                Optional.of(
                    new BaseBackupProgress.AwaitedTest(NOW, "pod/db-restore-test is running"))));

    assertThat(BackupReport.parse(report.withAt(NOW).json())).contains(report);
  }

  @Test
  void anOrderIsATimeWithItsOffset() {
    assertThat(BackupRequest.parse(" 2026-12-17T10:00:00.5+01:00")).contains(NOW);
    assertThat(BackupRequest.parse("now")).isEmpty();
  }

  @Test
  void theNewestReportCountsAndTheOneThatCantBeReadDoesNot() {
    BackupReport later =
        new BackupReport(NOW.plusSeconds(60), List.of(), Optional.empty(), Optional.empty(), "");

    assertThat(BackupReport.newest(Stream.of(later.json(), "{\"at\": \"now\"}", FULL.json())))
        .isEqualTo(later);
    assertThat(BackupReport.newest(Stream.of("")).isNone()).isTrue();
  }

  @Test
  void theEarlierReplicaSetsReachThePod() {
    List<EarlierSet> earlier = List.of(new EarlierSet("65aa", new Window(3, 9)));
    BackupReport report =
        new BackupReport(Instant.EPOCH, List.of(), Optional.empty(), Optional.empty(), "")
            .withEarlier(earlier);

    assertThat(BackupReport.parse(report.withAt(NOW).json()).map(BackupReport::earlier))
        .contains(earlier);
  }

  private static BackupReport withWindows(int count) {
    List<Window> windows =
        LongStream.rangeClosed(1, count).mapToObj(i -> new Window(10 * i, 10 * i + 5)).toList();
    return new BackupReport(NOW, windows, Optional.empty(), Optional.empty(), "");
  }

  @Test
  void aReportThatHasNoRoomForTheOldestSecondsDoesNotRuleThemOut() {
    BackupReport full = withWindows(BackupReport.MOST + 1);

    assertThat(full.windows()).hasSize(BackupReport.MOST).first().isEqualTo(new Window(20, 25));
    assertThat(full.decides(12)).isFalse();
    assertThat(full.decides(27)).isTrue();
    assertThat(withWindows(2).decides(1)).isTrue();
    assertThat(withWindows(0).decides(1)).isFalse();
  }
}
