package io.setkeeper.repository.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.EarlierSet;
import io.setkeeper.mongodb.backup.Window;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReplicaSetLineageTest {
  private static final Instant NOW = Instant.parse("2026-12-30T12:00:00Z");
  private static final ReportText TEXT = new ReportText(NOW, ZoneOffset.UTC);
  private static final EarlierSet LOST = new EarlierSet("lost", daysAgo(29, 20));

  private static Window daysAgo(int from, int to) {
    return new Window(
        NOW.minus(Duration.ofDays(from)).getEpochSecond(),
        NOW.minus(Duration.ofDays(to)).getEpochSecond());
  }

  private static ReplicaSetLineage after(String id, Window seconds) {
    return ReplicaSetLineage.of(List.of(new EarlierSet(id, seconds), LOST)).orElseThrow();
  }

  private static Optional<ReplicaSetLineage> reported(int keptDays, Window... windows) {
    return ReplicaSetLineage.of(
        new BackupReport(NOW, List.of(windows), Optional.empty(), Optional.empty(), "")
            .withEarlier(List.of(LOST))
            .withPeriod(Optional.of(Duration.ofDays(keptDays))));
  }

  @Test
  void oneSetLeavesNoChoice() {
    assertThat(ReplicaSetLineage.of(List.of(LOST))).isEmpty();
    assertThat(reported(14, LOST.seconds())).isEmpty();
  }

  @Test
  void aSuccessorIsYoungForAWeek() {
    assertThat(after("new", daysAgo(6, 0)).isYoung(NOW)).isTrue();
    assertThat(after("new", daysAgo(7, 0)).isYoung(NOW)).isFalse();
    assertThat(reported(14, LOST.seconds(), daysAgo(6, 0)).orElseThrow().isYoung(NOW)).isTrue();
    assertThat(
            reported(14, LOST.seconds(), daysAgo(8, 3), daysAgo(2, 0)).orElseThrow().isYoung(NOW))
        .isFalse();
  }

  @Test
  void aShortRetentionDoesNotKeepASetYoung() {
    String id = "%08x%016x".formatted(daysAgo(19, 0).from(), 1);

    assertThat(after(id, daysAgo(2, 0)).isYoung(NOW)).isFalse();
    assertThat(reported(1, LOST.seconds(), daysAgo(2, 0)).orElseThrow().isYoung(NOW)).isFalse();
  }

  @Test
  void theUserGetsTheEndOfEachSet() {
    ReplicaSetLineage sets = after("new", daysAgo(6, 0));

    assertThat(sets.choice(TEXT, false))
        .contains(
            "earlier one: --to '10 December 2026 12:00:00 UTC'",
            "new one: --to 'today 12:00:00 UTC'");
    assertThat(sets.note(TEXT, true))
        .contains("replica set new", "lost: at '10 December 2026 12:00:00 UTC'");
  }
}
