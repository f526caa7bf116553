package io.setkeeper.status.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.history.History;
import io.setkeeper.history.Lane;
import io.setkeeper.history.LaneState;
import io.setkeeper.history.Mark;
import io.setkeeper.kubernetes.history.StoredHistory;
import io.setkeeper.manifests.json.Json;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class HistoryReaderTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final Instant FAILURE = START.plusSeconds(1800);
  private static final Instant NOW = START.plusSeconds(3600);
  private static final Lane FAILING =
      Lane.EMPTY.with(START, LaneState.PRIMARY).with(FAILURE, LaneState.AWAY);
  private static final StoredHistory STORED =
      new StoredHistory.Valid(
          new History(
              Map.of(
                  "db-2",
                  FAILING.with(FAILURE.plusSeconds(9), LaneState.SECONDARY),
                  "db-10",
                  Lane.EMPTY
                      .with(START, LaneState.SECONDARY)
                      .with(FAILURE.plusSeconds(2), LaneState.PRIMARY),
                  History.SET,
                  FAILING.with(FAILURE.plusSeconds(2), LaneState.PRIMARY)),
              List.of(
                  Mark.of(
                          FAILURE,
                          Mark.Kind.MONGOD_END,
                          "db-2",
                          "mongod ended",
                          "its volume is full")
                      .warning(true)),
              FAILURE.plusSeconds(10),
              new History.Recorder("db-10", "id", 2)));

  private static SetHistory read(StoredHistory stored, Instant sidecar, Instant mongod) {
    JsonNode pod =
        Json.parse(
            """
            {"metadata": {"name": "db-10"},
             "spec": {"containers": [{"name": "mongo", "command": ["mongod"]}, {"name": "keeper", "image": "setkeeper/keeper"}]},
             "status": {"conditions": [{"type": "Ready", "status": "True"}],
               "containerStatuses": [{"name": "keeper", "state": {"running": {"startedAt": "%s"}}},
                                     {"name": "mongo", "state": {"running": {"startedAt": "%s"}}}]}}
            """
                .formatted(sidecar, mongod));
    return HistoryReader.of("shop", "db", stored, List.of(pod), NOW);
  }

  private static String text(SetHistory history) {
    return String.join("\n", new HistoryText(history, ZoneId.of("Europe/Berlin")).lines());
  }

  @Test
  void theTextHasTheEventsAndLanesThatHideNoShortAbsence() {
    assertThat(text(read(STORED, START, START)))
        .isEqualTo(
            """
            History of shop/db, times in Europe/Berlin

            Thursday, 2026-01-01
            01:30:00 !       No primary for 2 s
            01:30:00   db-2  Unavailable for 9 s
            01:30:00 ! db-2  mongod ended: its volume is full

                    2026-01-01 01:00:00                      2026-01-01 02:00:00
            db-2    ##############################x-----------------------------   secondary
            db-10   ------------------------------##############################   primary
                    # primary   - secondary   x unavailable\
            """);
  }

  @Test
  void sinceCutsThePeriodsAndDropsOlderMarks() {
    assertThat(
            HistoryJson.of(read(STORED, START, START).since(FAILURE.plusMillis(1500))).toString())
        .contains(
            "\"withoutPrimary\":[{\"state\":\"away\",\"from\":1767227401.500,\"to\":1767227402.000}]",
            "\"marks\":[]");
  }

  @Test
  void theTimeAfterTheLastWriteIsUnknownIfNoSidecarHasRunSinceOrARestartWasOverlooked() {
    Instant later = NOW.minusSeconds(600);
    for (SetHistory history : List.of(read(STORED, later, START), read(STORED, START, later))) {
      assertThat(text(history))
          .contains(
              "01:30:10   db-10  Not known for 29 min 50 s so far",
              "No sidecar is recording the history");
    }
  }

  @Test
  void aGapIsShownOnlyIfItIsAsLongAsTheTimeBetweenTwoPasses() {
    Lane lane =
        Lane.EMPTY
            .with(START, LaneState.PRIMARY)
            .with(START.plusSeconds(60), LaneState.UNKNOWN)
            .with(START.plusSeconds(65), LaneState.PRIMARY)
            .with(START.plusSeconds(120), LaneState.UNKNOWN)
            .with(START.plusSeconds(122), LaneState.PRIMARY)
            .with(FAILURE.minusMillis(300), LaneState.UNKNOWN)
            .with(FAILURE, LaneState.AWAY);
    History stored =
        new History(Map.of("db-0", lane), List.of(), FAILURE, History.EMPTY.recorder());

    assertThat(
            SetHistory.of("shop", "db", stored, true, NOW, List.of()).lanes().getFirst().periods())
        .containsExactly(
            new SetHistory.Period(LaneState.PRIMARY, START, START.plusSeconds(60)),
            new SetHistory.Period(LaneState.UNKNOWN, START.plusSeconds(60), START.plusSeconds(65)),
            new SetHistory.Period(LaneState.PRIMARY, START.plusSeconds(65), FAILURE),
            new SetHistory.Period(LaneState.AWAY, FAILURE, NOW));
  }

  @Test
  void aHistoryThatCantBeShownSaysWhy() {
    assertThat(text(read(new StoredHistory.Newer(2), START, START)))
        .startsWith("The history has format 2");
    assertThat(text(read(new StoredHistory.Damaged(), START, START)))
        .startsWith("The stored history is damaged");
    assertThat(text(read(new StoredHistory.Valid(History.EMPTY), START, START)))
        .startsWith("No member is recorded yet");
  }
}
