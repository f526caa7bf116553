package io.setkeeper.repository.history;

import static io.setkeeper.repository.history.AnyHistory.ENTRIES;
import static io.setkeeper.repository.history.AnyHistory.SET;
import static io.setkeeper.repository.history.AnyHistory.position;
import static io.setkeeper.repository.history.AnyHistory.second;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.testkit.Property;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BackupsTest {
  private static final int TRIES = 2_000;

  @Test
  void aSecondCanBeRestoredIfACopyAndEveryEntrySinceAreThere() {
    Property.sample(
            TRIES,
            any -> {
              AnyHistory history = any.value(AnyHistory::of);
              int entry = AnyHistory.entry(any);
              List<RecoveryPlan> plans = history.backups().plans(second(entry));

              assertThat(!plans.isEmpty()).isEqualTo(history.isRestorable(second(entry)));
              plans.forEach(BackupsTest::assertConnected);
              assertThat(plans.reversed()).extracting(plan -> plan.copy().at()).isSorted();
              any.count(plans.isEmpty() ? "no plan" : "a plan");
            })
        .requireMoreThan(50, "no plan", "a plan");
  }

  @Test
  void aPlanLeadsFromACopyToAnyEntryThatTheArchiveConnectsWithIt() {
    Property.sample(
            TRIES,
            any -> {
              AnyHistory history = any.value(AnyHistory::of);
              int entry = AnyHistory.entry(any);
              Backups backups = history.backups();
              for (int at : history.copies()) {
                Optional<RecoveryPlan> plan =
                    backups.plan(
                        new BaseBackup("copy", SET, position(at)), Limit.at(position(entry)));

                assertThat(plan.isPresent()).isEqualTo(entry <= at || history.isWhole(at, entry));
                plan.ifPresent(BackupsTest::assertConnected);
                any.count(
                    plan.isEmpty() ? "no plan" : entry <= at ? "the copy alone" : "with oplog");
              }
            })
        .requireMoreThan(50, "no plan", "the copy alone", "with oplog");
  }

  private static void assertConnected(RecoveryPlan plan) {
    OpTime last = plan.copy().at();
    for (OplogSegment segment : plan.segments()) {
      assertThat(segment.from()).isLessThanOrEqualTo(last);
      assertThat(segment.to()).isGreaterThan(last);
      last = segment.to();
    }
  }

  @Test
  void theWindowsHaveExactlyTheSecondsThatCanBeRestored() {
    Property.sample(
            TRIES,
            any -> {
              AnyHistory history = any.value(AnyHistory::of);
              List<Window> windows = history.backups().windows();

              assertThat(seconds(windows)).isEqualTo(restorable(history.backups()));
              for (int i = 1; i < windows.size(); i++) {
                assertThat(windows.get(i).from()).isGreaterThan(windows.get(i - 1).to() + 1);
                any.count("a gap");
              }
            })
        .requireMoreThan(20, "a gap");
  }

  private static Set<Long> seconds(List<Window> windows) {
    return windows.stream()
        .flatMapToLong(window -> LongStream.rangeClosed(window.from(), window.to()))
        .boxed()
        .collect(Collectors.toSet());
  }

  private static Set<Long> restorable(Backups backups) {
    return LongStream.rangeClosed(second(0), second(ENTRIES - 1))
        .filter(second -> !backups.plans(second).isEmpty())
        .boxed()
        .collect(Collectors.toSet());
  }

  @Test
  void deletingWhatIsDispensableLosesNoSecondOfThePeriodThatIsKept() {
    Property.sample(
            TRIES,
            any -> {
              AnyHistory history = any.value(AnyHistory::of);
              int keptFrom = AnyHistory.entry(any);
              Backups backups = history.backups();
              Instant now = Instant.ofEpochSecond(second(ENTRIES));
              Duration kept = Duration.ofSeconds(second(ENTRIES) - second(keptFrom));
              List<String> ids = backups.dispensable(SET, now, kept);
              Backups left = backups.without(ids);

              Set<Long> before = restorable(backups);
              before.removeIf(second -> second < second(keptFrom));
              assertThat(restorable(left)).containsAll(before);
              assertThat(left.archived(SET)).isEqualTo(backups.archived(SET));
              assertThat(left.dispensable(SET, now, kept)).isEmpty();
              if (!ids.isEmpty() && !before.isEmpty()) {
                any.count("deleted beside seconds to keep");
              }
            })
        .requireMoreThan(50, "deleted beside seconds to keep");
  }

  @Test
  void anEarlierReplicaSetIsKeptLongerThanThePeriod() {
    Backups earlier = new AnyHistory(List.of(2), List.of(new AnyHistory.Range(0, 9))).backups();
    Duration kept = Duration.ofDays(14);
    Instant end = Instant.ofEpochSecond(second(9));

    assertThat(earlier.dispensable("new", end.plus(kept), kept)).isEmpty();
    assertThat(earlier.dispensable("new", end.plus(kept).plusSeconds(1), kept)).isEmpty();
    assertThat(earlier.dispensable(SET, end.plus(kept).plusSeconds(1), kept)).isEmpty();
  }

  @Test
  void theOplogOfASetThatCantBeCopiedDoesNotPileUp() {
    Backups uncopied =
        new AnyHistory(List.of(), List.of(new AnyHistory.Range(0, 4), new AnyHistory.Range(4, 9)))
            .backups();
    Instant later = Instant.ofEpochSecond(second(ENTRIES));

    assertThat(uncopied.dispensable(SET, later, Duration.ofDays(14))).isEmpty();
    assertThat(uncopied.dispensable(SET, later, Duration.ofSeconds(1))).containsExactly("oplog-0");
  }

  @Test
  void onlyTheLastRestoreTestStays() {
    Instant now = Instant.ofEpochSecond(second(ENTRIES));
    Backups backups =
        Backups.NONE.plus(restoreTest("new", now)).plus(restoreTest("old", now.minusSeconds(60)));

    assertThat(backups.lastRestoreTest().map(RestoreTestResult::ended)).contains(now);
    assertThat(backups.dispensable(SET, now, Duration.ofDays(14))).containsExactly("old");
  }

  @Test
  void theLastRestoreTestExpiresAfterTheBaseBackupsBeforeIt() {
    Instant now = Instant.ofEpochSecond(3000);
    Backups backups =
        Backups.NONE
            .plus(new BaseBackup("tested", SET, new OpTime(1, 1000, 1)))
            .plus(restoreTest("last", Instant.ofEpochSecond(1100)))
            .plus(new BaseBackup("untested", SET, new OpTime(1, 2000, 1)));

    assertThat(backups.dispensable(SET, now, Duration.ofDays(14))).isEmpty();
    assertThat(backups.without(List.of("tested")).dispensable(SET, now, Duration.ofDays(14)))
        .containsExactly("last");
  }

  @Test
  void whatFollowsTheLastSuccessfulRestoreTestStaysUnverifiedAfterATidying() {
    List<BaseBackup> copies =
        LongStream.of(100, 200, 300, 400)
            .mapToObj(at -> new BaseBackup("copy-" + at, SET, new OpTime(1, at, 1)))
            .toList();
    OplogSegment oplog =
        new OplogSegment("oplog", SET, copies.getFirst().at(), copies.getLast().at());
    Instant now = Instant.ofEpochSecond(420);
    Backups all =
        new Backups(copies, List.of(oplog))
            .plus(restoreTest("green", Instant.ofEpochSecond(220)))
            .plus(
                new Verification("red", SET, new RestoreTestResult(now, Duration.ZERO, "damaged")));

    Backups tidied = all.without(all.dispensable(SET, now, Duration.ofDays(14)));

    assertThat(tidied.unverified(copies.getLast()))
        .extracting(plan -> plan.copy().id())
        .containsExactly("copy-200", "copy-300");
    assertThat(
            tidied
                .plus(restoreTest("green again", now.plusSeconds(1)))
                .unverified(copies.getLast()))
        .isEmpty();
  }

  @Test
  void aVolumeThatIsTooSmallLeavesNoBackupUnverified() {
    BaseBackup last = new BaseBackup("last", SET, position(200));
    Backups backups =
        new Backups(
            List.of(new BaseBackup("first", SET, position(100)), last),
            List.of(new OplogSegment("all", SET, position(0), position(300))));
    RestoreTestResult small =
        new RestoreTestResult(
            Instant.ofEpochSecond(position(250).seconds()),
            Duration.ZERO,
            Verification.ONLY_SPACE + "no room");

    assertThat(backups.unverified(last)).hasSize(1);
    assertThat(backups.plus(new Verification("small", SET, small)).unverified(last)).isEmpty();
  }

  @Test
  void aBaseBackupHasPassedOnlyIfItsLastTestHasValidatedIt() {
    BaseBackup copy = new BaseBackup("base", SET, new OpTime(1, 1000, 1));
    RestoreRates rates = RestoreRates.UNMEASURED;
    RestoreTestResult sound = new RestoreTestResult(Instant.ofEpochSecond(1100), Duration.ZERO, "");
    RestoreTestResult damaged =
        new RestoreTestResult(Instant.ofEpochSecond(1200), Duration.ZERO, "damaged");
    Backups passed = Backups.NONE.plus(new Verification("a", SET, sound, rates, 1000));

    assertThat(passed.hasPassed(copy)).isTrue();
    assertThat(passed.plus(new Verification("b", SET, damaged, rates, 1000)).hasPassed(copy))
        .isFalse();
    assertThat(
            Backups.NONE
                .plus(new Verification("c", SET, sound, rates, 1000, false))
                .hasPassed(copy))
        .isFalse();
  }

  private static Verification restoreTest(String id, Instant ended) {
    return new Verification(id, SET, new RestoreTestResult(ended, Duration.ofSeconds(7), ""));
  }

  @Test
  void theOplogOfAnotherReplicaSetConnectsNothing() {
    BaseBackup copy = new BaseBackup("copy", SET, position(2));
    Backups backups =
        new Backups(
            List.of(copy), List.of(new OplogSegment("other", "other", position(0), position(9))));

    assertThat(backups.windows()).isEmpty();
    assertThat(backups.archived(SET)).isEmpty();
  }

  @Test
  void aBaseBackupThatHasAnEntryIsNotUsedToRestoreTheStateBeforeIt() {
    BaseBackup older = new BaseBackup("older", "set", new OpTime(1, 10, 1));
    BaseBackup newer = new BaseBackup("newer", "set", new OpTime(1, 20, 5));
    Backups backups =
        new Backups(
            List.of(older, newer),
            List.of(new OplogSegment("oplog", "set", older.at(), new OpTime(1, 30, 1))));

    assertThat(backups.plans(Limit.before(20, 5))).map(RecoveryPlan::copy).containsExactly(older);
    assertThat(backups.plans(Limit.before(20, 6)))
        .map(RecoveryPlan::copy)
        .containsExactly(newer, older);
    assertThat(backups.plans(Limit.before(10, 1))).isEmpty();
  }

  @Test
  void anotherReplicaSetThatCoversTheSameTimeIsNoFallback() {
    BaseBackup old = new BaseBackup("1", "old", new OpTime(1, 10, 1));
    BaseBackup restored = new BaseBackup("2", "restored", new OpTime(1, 20, 1));
    OpTime end = new OpTime(1, 30, 1);
    Backups backups =
        new Backups(
            List.of(old, restored),
            List.of(
                new OplogSegment("3", "old", old.at(), end),
                new OplogSegment("4", "restored", restored.at(), end)));

    assertThat(backups.plans(25)).isEmpty();
    assertThat(backups.plans(new Limit(25, 1, Optional.of("restored"))))
        .map(RecoveryPlan::copy)
        .containsExactly(restored);
  }
}
