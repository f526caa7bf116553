package io.setkeeper.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.history.Mark;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.Window;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class RestorableTimeTest {
  private static final Instant NOW = Instant.ofEpochSecond(10_000);

  private static RestorableTime keeping2000Seconds(List<Mark> marks, Window... windows) {
    return new RestorableTime(
        new BackupReport(NOW, List.of(windows), Optional.of(NOW), Optional.empty(), "")
            .withPeriod(Optional.of(Duration.ofSeconds(2000))),
        marks,
        NOW,
        true);
  }

  @Test
  void theTimeBetweenOldCopiesIsNoGap() {
    RestorableTime time =
        keeping2000Seconds(
            List.of(), new Window(100, 100), new Window(7500, 8500), new Window(9000, 9990));

    assertThat(time.gaps()).containsExactly(new Window(8500, 9000));
    assertThat(time.from()).isEqualTo(7500);
  }

  @Test
  void anArchiveThatHasStoppedLeavesAGapUntilNow() {
    assertThat(keeping2000Seconds(List.of(), new Window(100, 200)).gaps())
        .containsExactly(new Window(200, 10_000));
  }

  @Test
  void eachCopyOfTheHistoryAndTheReportCountsOnceUnlessItHasExpiredOrFailed() {
    List<Mark> marks = List.of(copy(100), copy(8000), copy(9000).warning(true), copy(10_000));

    assertThat(
            keeping2000Seconds(marks, new Window(8000, 10_000))
                .json()
                .path("copies")
                .findValuesAsString("at"))
        .containsExactly("8000", "10000");
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 1, 20})
  void theClockOfTheHistoryNeitherHidesNorDoublesABackupOrATest(int skew) {
    Instant first = Instant.ofEpochSecond(9000);
    Instant tested = NOW.minusSeconds(5);
    List<Mark> marks =
        Stream.of(
                copy(9000).named(first.toString()),
                copy(10_000).named(NOW.toString()),
                Mark.of(tested, Mark.Kind.PROOF, "", "", "").named(tested.toString()))
            .map(it -> it.retimed(time -> time.plusSeconds(skew)))
            .toList();
    BackupReport report =
        keeping2000Seconds(marks, new Window(9000, 10_000))
            .report()
            .withRestoreTest(Optional.of(new RestoreTestResult(tested, Duration.ZERO, "")));

    JsonNode json = new RestorableTime(report, marks, NOW, true).json();

    assertThat(json.path("copies")).hasSize(2);
    assertThat(json.path("proofs")).hasSize(1);
  }

  @Test
  void theEndOfADelayIsNoBaseBackup() {
    Mark resumed = Mark.of(NOW.minusSeconds(500), Mark.Kind.COPY, "", Mark.BACKUPS_RESUMED, "");

    assertThat(keeping2000Seconds(List.of(resumed), new Window(8000, 10_000)).json().path("copies"))
        .hasSize(1);
  }

  @Test
  void aRestoreIsOfferedUnlessTheReportHasNoTimeForIt() {
    assertThat(keeping2000Seconds(List.of()).json("restore").has("restore")).isFalse();
    assertThat(
            new RestorableTime(BackupReport.NONE, List.of(), NOW, true)
                .json("restore")
                .has("restore"))
        .isTrue();
  }

  private static Mark copy(long second) {
    return Mark.of(Instant.ofEpochSecond(second), Mark.Kind.COPY, "", "", "");
  }
}
