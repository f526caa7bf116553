package io.setkeeper.e2e.history;

import static io.setkeeper.e2e.history.Event.Outcome.ACKNOWLEDGED;
import static io.setkeeper.e2e.history.Event.Outcome.FAILED;
import static io.setkeeper.e2e.history.Event.Outcome.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.setkeeper.e2e.history.Event.Outcome;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Small histories. {@code "a 1 2"} is the list with the key a and the numbers 1 and 2. */
class CheckerTest {
  @Test
  void writesThatAreAppliedOnceInAnyOrderAreCorrect() {
    assertThat(
            check(
                write(1, ACKNOWLEDGED, "a"),
                write(2, ACKNOWLEDGED, "a", "b"),
                write(3, FAILED, "a", "b"),
                read("a 2", "b 2"),
                end("a 2 1", "b 2")))
        .isEmpty();
  }

  @Test
  void anUnknownWriteMayBeAppliedOrNot() {
    assertThat(
            check(
                write(1, UNKNOWN, "a"),
                write(2, UNKNOWN, "a"),
                write(3, UNKNOWN, "a", "b"),
                write(4, UNKNOWN, "a", "c"),
                end("a 1 3", "b 3")))
        .isEmpty();
  }

  @Test
  void aReadMayBeOlderThanTheOneBeforeIt() {
    assertThat(
            check(
                write(1, ACKNOWLEDGED, "a"),
                write(2, ACKNOWLEDGED, "a"),
                read("a 1 2"),
                read("a 1"),
                read("a"),
                end("a 1 2")))
        .isEmpty();
  }

  @Test
  void aReadOfOneListSaysNothingAboutTheOtherListOfATransaction() {
    assertThat(check(write(1, ACKNOWLEDGED, "a", "b"), read("a 1"), end("a 1", "b 1"))).isEmpty();
  }

  @Test
  void anAcknowledgedWriteThatIsMissingIsLost() {
    assertThat(check(write(1, ACKNOWLEDGED, "a"), write(2, ACKNOWLEDGED, "a"), end("a 2")))
        .containsExactly("LOST 1");
  }

  @Test
  void anAcknowledgedTransactionWhoseDocumentsAreGoneIsLost() {
    assertThat(check(write(1, ACKNOWLEDGED, "a", "b"), end())).containsExactly("LOST 1");
  }

  @Test
  void noWriteMayBeAppliedTwiceNotEvenAnUnknownOne() {
    assertThat(check(write(1, ACKNOWLEDGED, "a"), write(2, UNKNOWN, "a"), end("a 1 2 1 2")))
        .containsExactly("APPLIED_TWICE 1", "APPLIED_TWICE 2");
  }

  @Test
  void aFailedWriteMustNotBeApplied() {
    assertThat(check(write(1, FAILED, "a"), end("a 1"))).containsExactly("FAILED_BUT_APPLIED 1");
  }

  @Test
  void aNumberThatNobodyAppendedToThisListIsFound() {
    assertThat(check(write(1, UNKNOWN, "a"), end("b 1 7")))
        .containsExactly("NEVER_WRITTEN 1", "NEVER_WRITTEN 7");
  }

  @Test
  void anUnknownTransactionMustBeAppliedWholeOrNotAtAll() {
    assertThat(check(write(1, UNKNOWN, "a", "b"), end("a 1"))).containsExactly("APPLIED_IN_PART 1");
  }

  @Test
  void halfOfAnAcknowledgedTransactionIsAlsoALoss() {
    assertThat(check(write(1, ACKNOWLEDGED, "a", "b"), end("b 1")))
        .containsExactly("LOST 1", "APPLIED_IN_PART 1");
  }

  @Test
  void aSnapshotWithHalfOfATransactionIsFoundAlthoughTheEndIsWhole() {
    assertThat(check(write(1, ACKNOWLEDGED, "a", "b"), read("a 1", "b"), end("a 1", "b 1")))
        .containsExactly("APPLIED_IN_PART 1");
  }

  @Test
  void anUnknownWriteThatWasReadMustStay() {
    assertThat(
            check(write(1, ACKNOWLEDGED, "a"), write(2, UNKNOWN, "a"), read("a 1 2"), end("a 1")))
        .containsExactly("READ_TAKEN_BACK 2");
  }

  @Test
  void theOrderThatWasReadMustStay() {
    assertThat(
            check(
                write(1, ACKNOWLEDGED, "a"),
                write(2, ACKNOWLEDGED, "a"),
                read("a 1 2"),
                end("a 2 1")))
        .containsExactly("READ_TAKEN_BACK 1");
  }

  @Test
  void aReadOfAnAbortedTransactionIsTakenBack() {
    assertThat(check(write(1, FAILED, "a", "b"), read("a 1"), end()))
        .containsExactly("READ_TAKEN_BACK 1");
  }

  @Test
  void aRestoreHasTheWritesUpToItsTargetAndMayHaveTheOneInProgress() {
    Event[] writes = {acknowledged(1, 0, 10), acknowledged(2, 15, 25), acknowledged(3, 30, 40)};

    assertThat(check(writes, restored(20, "a 1"), end("a 1 2 3"))).isEmpty();
    assertThat(check(writes, restored(20, "a 1 2"), end("a 1 2 3"))).isEmpty();
    assertThat(check(writes, restored(20), end("a 1 2 3"))).containsExactly("LOST 1");
    assertThat(check(writes, restored(20, "a 1 2 3"), end("a 1 2 3")))
        .containsExactly("AFTER_THE_TARGET 3");
    assertThat(check(writes, restored(20, "a 2 1"), end("a 1 2 3")))
        .containsExactly("READ_TAKEN_BACK 2");
  }

  @Test
  void anInPlaceRestoreUndoesJustTheWritesBetweenItsTargetAndItsSwitch() {
    Event[] run = {
      acknowledged(1, 0, 10),
      acknowledged(2, 30, 40),
      new Event.Read(41, 42, "mongo-1", parse("a 1 2")),
      new Event.Rewind(50, 20),
      acknowledged(3, 45, 60)
    };

    assertThat(check(run, end("a 1 3"))).isEmpty();
    assertThat(check(run, end("a 3"))).containsExactly("LOST 1", "READ_TAKEN_BACK 1");
    assertThat(check(run, end("a 1"))).containsExactly("LOST 3");
    assertThat(check(run, end("a 1 2 3"))).containsExactly("AFTER_THE_TARGET 2");
  }

  @Test
  void aCopyFromBeforeAnInPlaceRestoreMustHaveTheWritesThatAreUndoneLater() {
    Event[] run = {acknowledged(1, 30, 40), new Event.Rewind(50, 20), end()};

    assertThat(check(run, restored(45, "a 1"))).isEmpty();
    assertThat(check(run, restored(45))).containsExactly("LOST 1");
  }

  @Test
  void theChangeStreamReportsEachLaterWriteOnceAndInOrder() {
    Event[] run = {
      acknowledged(1, 0, 10),
      new Event.NewStream(5),
      acknowledged(2, 11, 12),
      acknowledged(3, 13, 14),
      end("a 1 2 3")
    };

    assertThat(check(run, change(2), change(3))).isEmpty();
    assertThat(check(run, change(3))).containsExactly("CHANGE_MISSED 2");
    assertThat(check(run, change(2), change(2), change(3))).containsExactly("CHANGE_WRONG 2");
    assertThat(check(run, change(3), change(2))).containsExactly("CHANGE_WRONG 2");
    assertThat(check(run, change(2), change(3), change(4))).containsExactly("CHANGE_WRONG 4");
  }

  @Test
  void afterAnInPlaceRestoreOnlyANewChangeStreamCounts() {
    Event[] run = {
      new Event.NewStream(0),
      acknowledged(1, 16, 17),
      change(1),
      new Event.Rewind(50, 15),
      acknowledged(2, 60, 61),
      new Event.NewStream(70),
      acknowledged(3, 80, 81),
      end("a 2 3")
    };

    assertThat(check(run, new Event.Change(82, "a", 3))).isEmpty();
    assertThat(check(run)).containsExactly("CHANGE_MISSED 3");
  }

  @Test
  void writesMayStopForMoreThanFifteenSecondsOnlyWithAnExcuse() {
    Event[] run = {
      acknowledged(1, 0, 0), acknowledged(2, 0, 15_000), acknowledged(3, 0, 30_001), end("a 1 2 3")
    };

    assertThat(check(run)).containsExactly("WRITES_STOPPED 3");
    assertThat(check(run, new Event.Excuse(0, 14_000, "earlier")))
        .containsExactly("WRITES_STOPPED 3");
    assertThat(check(run, new Event.Excuse(16_000, 29_000, "two faults"))).isEmpty();
  }

  @Test
  void whatRemainsOfAStallBesideItsExcusesIsJudged() {
    Event[] run = {acknowledged(1, 0, 0), acknowledged(2, 0, 60_000), end("a 1 2")};
    Event first = new Event.Excuse(5_000, 30_000, "two faults");

    assertThat(check(run, first, new Event.Excuse(10_000, 20_000, "within the first")))
        .containsExactly("WRITES_STOPPED 2");
    assertThat(check(run, first, new Event.Excuse(20_000, 50_000, "beyond the first"))).isEmpty();
  }

  @Test
  void readsAndChangesThatAnInPlaceRestoreUndoesAreComparedWithTheCopyBeforeIt() {
    Event[] run = {
      new Event.NewStream(0),
      acknowledged(1, 11, 12),
      acknowledged(2, 13, 14),
      restored(60_000, "a 1 2"),
      new Event.Rewind(70_000, 5),
      end()
    };
    Event reversed = new Event.Read(30, 31, "mongo-1", parse("a 2 1"));

    assertThat(check(run, change(1), change(2))).isEmpty();
    assertThat(check(run, change(1), change(2), reversed)).containsExactly("READ_TAKEN_BACK 2");
    assertThat(check(run, change(2), change(1))).containsExactly("CHANGE_WRONG 1");
    assertThat(check(run, change(2))).containsExactly("CHANGE_MISSED 1");
  }

  @Test
  void aHistoryWithoutAnEndIsNotJudged() {
    assertThatIllegalArgumentException().isThrownBy(() -> check(write(1, UNKNOWN, "a")));
  }

  private static List<String> check(Event... events) {
    return Checker.check(new History(List.of(events))).stream()
        .map(anomaly -> anomaly.kind() + " " + anomaly.number())
        .toList();
  }

  private static List<String> check(Event[] some, Event... more) {
    return check(Stream.concat(Stream.of(some), Stream.of(more)).toArray(Event[]::new));
  }

  private static Event acknowledged(long number, long start, long end) {
    return new Event.Write(start, end, number, List.of("a"), ACKNOWLEDGED, "mongo-0", "");
  }

  private static Event restored(long target, String... lists) {
    return new Event.Copy(target, target, "in a restore", parse(lists));
  }

  private static Event change(long number) {
    return new Event.Change(20, "a", number);
  }

  private static Event write(long number, Outcome outcome, String... keys) {
    return new Event.Write(0, 0, number, List.of(keys), outcome, "mongo-0", "");
  }

  private static Event read(String... lists) {
    return new Event.Read(0, 0, "mongo-1", parse(lists));
  }

  private static Event end(String... lists) {
    return new Event.End(0, parse(lists));
  }

  private static Map<String, List<Long>> parse(String... lists) {
    Map<String, List<Long>> parsed = new TreeMap<>();
    for (String list : lists) {
      String[] words = list.split(" ", -1);
      parsed.put(words[0], Stream.of(words).skip(1).map(Long::valueOf).toList());
    }
    return parsed;
  }
}
