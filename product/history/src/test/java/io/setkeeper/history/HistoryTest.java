package io.setkeeper.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.MarkText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private static Mark crash(int second) {
    return Mark.of(
            START.plusSeconds(second),
            Mark.Kind.MONGOD_END,
            "mongo-2",
            "mongod ended",
            "its volume is full")
        .named("run-" + second);
  }

  @Test
  void aCrashLoopBecomesOneMarkWithACountAndNoCrashCountsTwice() {
    History history = History.EMPTY;
    for (int i = 0; i < 1000; i++) {
      history = history.with(List.of(crash(i * 300), crash(i * 300)));
    }

    assertThat(history.marks()).map(Mark::count).containsExactly(1, 1, 1, 997);
  }

  @Test
  void frequentCopiesKeepTheirOwnTimes() {
    List<Mark> copies =
        IntStream.range(0, 9)
            .mapToObj(i ->
                Mark.of(START.plusSeconds(i * 60L), Mark.Kind.COPY, "", "Copied", "")
                    .named("copy-" + i))
            .toList();

    assertThat(History.EMPTY.with(copies).marks()).isEqualTo(copies);
  }

  @Test
  void theMostCommonMarksGiveWayAndTheOlderElectionStays() {
    Mark election = Mark.of(START, Mark.Kind.ELECTION, "mongo-1", "Elected primary", "term 2");
    History history =
        History.EMPTY.with(List.of(election, crash(3600), crash(7200), crash(10_800)));

    assertThat(history.within(new Bounds(10, 3), START).marks())
        .containsExactly(election, crash(7200), crash(10_800));
  }

  @Test
  void aMemberThatComesAndGoesLosesOnlyThatDetail() {
    Lane calm =
        Lane.EMPTY
            .with(START, LaneState.PRIMARY)
            .with(START.plusSeconds(3600), LaneState.AWAY)
            .with(START.plusSeconds(3602), LaneState.SECONDARY);
    Lane looping = calm;
    for (int i = 0; i < 500; i++) {
      looping =
          looping.with(
              START.plusSeconds(9000 + i * 10L), i % 2 == 0 ? LaneState.AWAY : LaneState.SYNCING);
    }

    History kept =
        new History(Map.of("a", calm, "b", looping), List.of(), START, History.EMPTY.recorder())
            .within(new Bounds(20, 20), START);

    assertThat(kept.lane("a")).isEqualTo(calm);
    assertThat(kept.lane("b").changes())
        .hasSizeLessThanOrEqualTo(17)
        .containsAll(calm.changes())
        .contains(new Lane.Change(START.plusSeconds(9000), LaneState.UNSTABLE));
  }

  @Test
  void afterTwoWeeksOnlyTheStatesThatStillHoldAreLeft() {
    Lane member = Lane.EMPTY.with(START, LaneState.SECONDARY);
    History history =
        new History(
            Map.of("stays", member, "removed", member.with(START.plusSeconds(1), LaneState.ABSENT)),
            List.of(crash(0)),
            START,
            History.EMPTY.recorder());

    assertThat(history.within(Bounds.USUAL, START.plus(Duration.ofDays(15))))
        .isEqualTo(new History(Map.of("stays", member), List.of(), START, history.recorder()));
  }

  @Test
  void aSetThatChangesAllTheTimeIsWrittenFourTimesAMinute() {
    WritePace pace = WritePace.START;
    int writes = 0;
    for (Instant now = START; now.isBefore(START.plusSeconds(3600)); writes++) {
      now = now.plus(pace.delay(HistoryObservation.NONE, now));
      pace = pace.after(true, now);
    }

    assertThat(writes).isBetween(240, 275);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rest:https://ann:hunter2@host/x",
        "mongodb://ann:a@/hunter2@host",
        "--tlsCertificateKeyFilePassword hunter2",
        "AWS_SECRET_ACCESS_KEY=hunter2",
        "{\"pwd\": \"a hunter2\"}",
        "https://host/?sig=hunter2"
      })
  void aCredentialInAnErrorIsNotKept(String error) {
    assertThat(Mark.of(START, Mark.Kind.COPY, "", "Failed", error).why())
        .contains("***")
        .doesNotContain("hunter2");
  }

  @Test
  void aTextIsOneShortLineWithoutControlCharacters() {
    assertThat(MarkText.line("a\r\n\u001b[2Jb" + "c".repeat(900)))
        .startsWith("a [2Jb")
        .hasSize(400);
  }
}
