package io.setkeeper.mongodb.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IntegrityTest {
  private static final Instant START = Instant.parse("2026-12-01T05:00:00Z");

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void everyPartIsReadWithinEachMonthEvenIfNightsAreMissed(int step) {
    Integrity state = Integrity.NONE;
    for (int day = 0; day < 90; day += step) {
      Instant now = START.plus(Duration.ofDays(day));
      assertThat(state.due(now)).hasSizeLessThanOrEqualTo(step);
      state = state.after(state.due(now), now, List.of(), Optional.empty());
      assertThat(state.percent(now)).isEqualTo(Math.min(100, (day + 1) * 100 / 28));
    }
    assertThat(state.percent(START.plus(Duration.ofDays(120)))).isZero();
  }

  @Test
  void theDamageAndTheEstimatePassThroughTheSidecar() {
    Integrity.Damage damage =
        new Integrity.Damage(
            "pack", Optional.of(List.of(new Integrity.Affected("a/b", new Window(1, 2)))));
    BackupReport report =
        BackupReport.NONE
            .withIntegrity(
                Optional.of(
                    Integrity.NONE.after(List.of(3), START, List.of(3), Optional.of(damage))))
            .withRecovery(
                Optional.of(
                    new RecoveryTime(
                        Duration.ofHours(3),
                        Duration.ofHours(2),
                        Optional.of(Duration.ofHours(1)),
                        true)));

    assertThat(BackupReport.parse(report.json())).contains(report);
  }
}
