package io.setkeeper.repository.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.testkit.Property;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What stays of a set that is copied every night at 03:00 UTC. */
class ExpiryTest {
  private static final String SET = "rs";
  private static final long HOUR = 3600;

  private static long night(LocalDate day) {
    return day.atTime(3, 0).toEpochSecond(ZoneOffset.UTC);
  }

  private static OpTime at(long second) {
    return new OpTime(1, second, 1);
  }

  /** Adds the base backups of these nights with the oplog around them, and tidies after each. */
  private static Backups nights(
      Backups before, String set, String first, String last, String keep, ZoneId zone) {
    Backups backups = before;
    for (LocalDate day :
        LocalDate.parse(first).datesUntil(LocalDate.parse(last).plusDays(1)).toList()) {
      long night = night(day);
      backups =
          backups
              .plus(
                  new OplogSegment(
                      "day before " + day, set, at(night - 23 * HOUR), at(night - HOUR)))
              .plus(new OplogSegment("night of " + day, set, at(night - HOUR), at(night + HOUR)))
              .plus(new BaseBackup(day.toString(), set, at(night)));
      Instant now = Instant.ofEpochSecond(night + HOUR);
      backups = backups.without(backups.dispensable(set, now, Retention.parse(keep), zone));
    }
    return backups;
  }

  private static Backups nights(String first, String last, String keep) {
    return nights(Backups.NONE, SET, first, last, keep, ZoneOffset.UTC);
  }

  private static List<String> copies(Backups backups) {
    return backups.copies().stream().map(BaseBackup::id).toList();
  }

  @Test
  void theLastCopyOfEachDayWeekAndMonthStaysAndCanBeRestored() {
    Backups backups = nights("2025-10-01", "2026-03-18", "2d,daily=5,weekly=4,monthly=5");

    assertThat(copies(backups))
        .containsExactly(
            "2025-11-30",
            "2025-12-31",
            "2026-01-31",
            "2026-02-28",
            "2026-03-01",
            "2026-03-08",
            "2026-03-14",
            "2026-03-15",
            "2026-03-16",
            "2026-03-17",
            "2026-03-18");
    assertThat(backups.copies())
        .allSatisfy(copy -> assertThat(backups.plans(copy.at().seconds())).isNotEmpty());
  }

  @Test
  void anOlderBackupKeepsOnlyTheSegmentThatCompletesItsSecond() {
    Backups backups = nights("2026-01-20", "2026-02-10", "1d,monthly=2");
    long january = night(LocalDate.parse("2026-01-31"));

    assertThat(backups.segments())
        .extracting(OplogSegment::id)
        .containsExactly(
            "night of 2026-01-31",
            "night of 2026-02-09",
            "day before 2026-02-10",
            "night of 2026-02-10");
    assertThat(backups.windows()).hasSize(2).startsWith(new Window(january, january + HOUR - 1));
  }

  @Test
  void aMonthEndsInTheTimeZoneOfTheProcess() {
    ZoneId west = ZoneId.of("America/Los_Angeles");

    assertThat(copies(nights(Backups.NONE, SET, "2026-01-20", "2026-02-10", "1d,monthly=2", west)))
        .startsWith("2026-02-01");
  }

  @Test
  void monthsWithoutBackupsDoNotCount() {
    Backups before = nights("2025-01-20", "2025-02-10", "1d,monthly=3");

    assertThat(
            copies(nights(before, SET, "2026-03-01", "2026-03-05", "1d,monthly=3", ZoneOffset.UTC)))
        .containsExactly("2025-01-31", "2025-02-10", "2026-03-04", "2026-03-05");
  }

  @Test
  void aCopyThatCantBeRestoredDoesNotReplaceTheOneOfItsMonth() {
    Backups january =
        nights("2026-01-20", "2026-01-31", "3d,monthly=2").without(List.of("night of 2026-01-31"));

    assertThat(
            copies(
                nights(january, SET, "2026-02-01", "2026-02-10", "3d,monthly=2", ZoneOffset.UTC)))
        .startsWith("2026-01-30", "2026-02-07");
  }

  @Test
  void theOlderCopiesOfAnEarlierReplicaSetStayWhateverTheNewOneKeeps() {
    Backups lost = nights("2025-10-01", "2026-01-10", "2d,monthly=4");

    assertThat(nights(lost, "new", "2026-02-01", "2026-04-10", "1h", ZoneOffset.UTC).only(SET))
        .isEqualTo(lost);
  }

  @Test
  void inAnyHistoryThePeriodAndTheLastRestorableCopyOfTheDayLoseNothing() {
    Property.sample(
        3000,
        any -> {
          Backups before = any.value(AnyHistory::of).backups();
          long begin = AnyHistory.second(AnyHistory.entry(any));
          Instant now = Instant.ofEpochSecond(begin + HOUR);
          Retention kept = new Retention(Duration.ofHours(1), 1, 0, 0);

          Backups after =
              before.without(before.dispensable(AnyHistory.SET, now, kept, ZoneOffset.UTC));

          for (long second = begin; second <= AnyHistory.second(AnyHistory.ENTRIES); second++) {
            assertThat(after.plans(second).isEmpty()).isEqualTo(before.plans(second).isEmpty());
          }
          before.copies().reversed().stream()
              .map(copy -> copy.at().seconds())
              .filter(second -> !before.plans(second).isEmpty())
              .findFirst()
              .ifPresent(second -> assertThat(after.plans(second)).isNotEmpty());
          assertThat(after.dispensable(AnyHistory.SET, now, kept, ZoneOffset.UTC)).isEmpty();
        });
  }

  @Test
  void anOlderCopyOfAShardReachesTheEndOfItsDayAsThoseOfTheOtherSetsDo() {
    Backups all = nights("2026-01-25", "2026-02-10", "30d");
    Instant now = Instant.parse("2026-02-10T04:00:00Z");

    Backups kept =
        all.without(
            all.dispensable(SET, now, Retention.parse("2d,monthly=2"), ZoneOffset.UTC, true));

    assertThat(kept.plans(Instant.parse("2026-01-31T23:59:59Z").getEpochSecond())).isNotEmpty();
    assertThat(kept.plans(Instant.parse("2026-02-01T12:00:00Z").getEpochSecond())).isEmpty();
  }
}
