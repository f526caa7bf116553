package io.setkeeper.repository.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.EarlierSet;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.Window;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What stays in the repository when a StatefulSet is lost, or has no new backups for long. */
class RetentionTest {
  private static final Duration KEPT = Duration.ofDays(14);

  private static Instant day(int day) {
    return Instant.parse("2026-01-01T03:00:00Z").plus(Duration.ofDays(day));
  }

  private static OpTime at(int day) {
    return new OpTime(1, day(day).getEpochSecond(), 1);
  }

  /**
   * Adds a set that is backed up and verified on each of these days, and ends a day after the last.
   */
  private static Backups lives(Backups before, String set, int firstDay, int lastDay) {
    Backups backups = before;
    for (int i = firstDay; i <= lastDay; i++) {
      backups =
          backups
              .plus(new BaseBackup(set + "-copy-" + i, set, at(i)))
              .plus(new OplogSegment(set + "-oplog-" + i, set, at(i), at(i + 1)))
              .plus(
                  new Verification(
                      set + "-proof-" + i, set, new RestoreTestResult(day(i), Duration.ZERO, "")));
      backups = tidied(backups, set, i);
    }
    return backups;
  }

  private static Backups tidied(Backups backups, String current, int today) {
    return backups.without(backups.dispensable(current, day(today), KEPT));
  }

  @ParameterizedTest
  @ValueSource(ints = {22, 30, 36, 4000})
  void aNewSetDeletesNothingOfTheLostOne(int recreated) {
    Backups lost = lives(Backups.NONE, "lost", 0, 20);

    assertThat(lost.dispensable("new", day(recreated), KEPT)).isEmpty();
    assertThat(lives(lost, "new", recreated, recreated + 30).only("lost")).isEqualTo(lost);
  }

  @Test
  void theLastSecondOfALostSetCanBeRestoredWithoutItsNewestCopy() {
    Backups backups = lives(lives(Backups.NONE, "lost", 0, 20), "new", 50, 80);

    List<RecoveryPlan> plans = backups.without(List.of("lost-copy-20")).plans(at(21).seconds() - 1);

    assertThat(plans).first().extracting(plan -> plan.copy().id()).isEqualTo("lost-copy-19");
  }

  @Test
  void eachEarlierSetKeepsItsLastTwoWeeksAndThePresentOneNoMore() {
    Backups backups = lives(lives(lives(Backups.NONE, "a", 0, 20), "b", 50, 50), "c", 90, 120);

    assertThat(backups.earlier("c"))
        .containsExactly(new EarlierSet("a", days(6, 21)), new EarlierSet("b", days(50, 51)));
    assertThat(backups.windows()).containsExactly(days(6, 21), days(50, 51), days(106, 121));
  }

  private static Window days(int first, int end) {
    return new Window(at(first).seconds(), at(end).seconds() - 1);
  }

  @Test
  void aSetThatHasNoNewCopyForLongKeepsASecondOneAndItsOplog() {
    Backups backups = tidied(lives(Backups.NONE, "down", 0, 20), "down", 100);

    assertThat(backups.plans(at(21).seconds() - 1))
        .extracting(plan -> plan.copy().id())
        .containsExactly("down-copy-20", "down-copy-19");
  }
}
