package io.setkeeper.repository.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.UnclearTime;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.report.HistoryChoice;
import io.setkeeper.repository.report.ReportText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The tags are those of every format, so this also holds for older repositories. */
class ServiceTimesTest {
  private static final String A = "a".repeat(24);
  private static final String B = "b".repeat(24);
  private static final ReportText TEXT =
      new ReportText(Instant.ofEpochSecond(9000), ZoneOffset.UTC);

  /** A switch to B at 1500, back at 1600, and to B again at 1700. A has an election at 1200. */
  private static final Backups SWITCHED =
      new Backups(
          List.of(copy(A, 1, 1000), copy(B, 7, 1520), copy(A, 3, 1650)),
          List.of(
              segment(A, 1, 990, 2, 1230),
              segment(A, 2, 1230, 2, 1500),
              segment(B, 7, 1510, 7, 1600),
              segment(A, 2, 1500, 3, 1620),
              segment(A, 3, 1620, 3, 1700),
              segment(B, 7, 1600, 8, 1720),
              segment(B, 8, 1720, 8, 1800)));

  private static BaseBackup copy(String set, long term, long second) {
    return new BaseBackup(set + second, set, new OpTime(term, second, 1));
  }

  private static OplogSegment segment(String set, long term, long from, long lastTerm, long to) {
    return new OplogSegment(
        set + from + "-" + to, set, new OpTime(term, from, 1), new OpTime(lastTerm, to, 1));
  }

  private static List<String> sets(Backups backups, String target) {
    return backups.plans(Limit.parse(target).orElseThrow()).stream()
        .map(it -> it.copy().set())
        .distinct()
        .toList();
  }

  private static Optional<HistoryChoice> doubt(Backups backups, String target, boolean isSharded) {
    return HistoryChoice.of(
        Limit.parse(target).orElseThrow(),
        backups.clearWindows(),
        backups.unclear(),
        isSharded,
        TEXT);
  }

  @Test
  void theSetInServiceIsRestoredAlthoughTheOtherHasANewerBaseBackup() {
    assertThat(sets(SWITCHED, "@1200")).containsExactly(A);
    assertThat(sets(SWITCHED, "@1550")).containsExactly(B);
    assertThat(sets(SWITCHED, "@1630")).containsExactly(A);
    assertThat(sets(SWITCHED, "before:1750,3")).containsExactly(B);
  }

  @Test
  void exactlyTheOfferedSecondsHavePlansAndEveryOtherCoveredOneOffersAChoice() {
    for (long second = 900; second < 1900; second++) {
      long at = second;
      boolean isOffered = SWITCHED.clearWindows().stream().anyMatch(it -> it.has(at));
      boolean isCovered = SWITCHED.windows().stream().anyMatch(it -> it.has(at));
      assertThat(SWITCHED.plans(at).isEmpty()).as("%d", at).isNotEqualTo(isOffered);
      assertThat(doubt(SWITCHED, "@" + at, false).isPresent()).isEqualTo(isCovered && !isOffered);
    }
  }

  @Test
  void aStoppedSetDoesNotStandInForOneThatHasNoBaseBackupYet() {
    assertThat(sets(SWITCHED, "@1515")).isEmpty();
    assertThat(SWITCHED.unclear()).contains(new UnclearTime(A, new Window(1501, 1519), List.of(B)));
  }

  @Test
  void aTimeDuringASwitchIsRefusedAndEachChoiceWorks() {
    HistoryChoice doubt = doubt(SWITCHED, "@1610", false).orElseThrow();

    assertThat(doubt.problem()).contains(A, B);
    assertThat(doubt.choice())
        .contains("@1610/" + A, "@1610/" + B, "'today 00:26:40 UTC'", "'today 00:27:00 UTC'");
    assertThat(sets(SWITCHED, "@1610/" + A)).containsExactly(A);
    assertThat(sets(SWITCHED, "@1610/" + B)).containsExactly(B);
    assertThat(doubt(SWITCHED, "@1610/" + B, false)).isEmpty();
    assertThat(doubt(SWITCHED, "@1610/" + "c".repeat(24), false)).contains(doubt);
  }

  @Test
  void aShardedClusterIsOfferedOnlyOtherTimes() {
    assertThat(doubt(SWITCHED, "@1610", true).orElseThrow().choice())
        .contains("00:26:40", "00:27:00")
        .doesNotContain("@1610/");
    assertThat(doubt(SWITCHED, "@1550/" + B, true).orElseThrow().choice()).endsWith(": @1550");
  }

  @Test
  void twoSetsThatRanAtOnceNeedAChoice() {
    Backups both =
        new Backups(
            List.of(copy(A, 1, 1000), copy(B, 1, 1300)),
            List.of(
                segment(A, 1, 990, 1, 1390),
                segment(A, 1, 1390, 2, 1410),
                segment(A, 2, 1410, 2, 2000),
                segment(B, 1, 1290, 1, 1500)));

    assertThat(both.clearWindows()).containsExactly(new Window(1000, 1289), new Window(1501, 1999));
    assertThat(sets(both, "@1400")).isEmpty();
    assertThat(sets(both, "@1400/" + A)).containsExactly(A);
  }

  @Test
  void aStoppedSetDoesNotStandInForOneWhoseBackupsOfThatTimeHaveExpired() {
    Backups all =
        SWITCHED
            .plus(copy(B, 8, 2_000_000))
            .plus(copy(B, 8, 2_000_050))
            .plus(segment(B, 8, 2_000_000, 8, 2_000_100));
    Backups later =
        all.without(all.dispensable(B, Instant.ofEpochSecond(3_000_000), Duration.ofDays(1)));

    assertThat(later.only(B).copies()).hasSize(2);
    assertThat(sets(later, "@1550")).isEmpty();
    assertThat(sets(later, "@1400")).containsExactly(A);
  }

  @Test
  void aRestoredEntryAtTheStartOfAnArchiveTakesNoTimeFromTheOriginal() {
    Backups restored =
        new Backups(
            List.of(copy(A, 1, 1000), copy(B, 2, 1520)),
            List.of(segment(A, 1, 990, 1, 1500), segment(B, 1, 1100, 2, 1600)));

    assertThat(restored.clearWindows()).isEqualTo(restored.windows());
  }
}
