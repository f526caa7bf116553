package io.setkeeper.core.vitals;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

class DiskTrendTest {
  private static OptionalLong growth(int minutes, IntToLongFunction usedAtMinute) {
    DiskTrend trend = DiskTrend.EMPTY;
    for (int minute = 0; minute <= minutes; minute += 5) {
      trend =
          trend.with(
              Instant.EPOCH.plus(Duration.ofMinutes(minute)), usedAtMinute.applyAsLong(minute));
    }
    return trend.bytesPerDay();
  }

  @Test
  void steadyGrowthIsKnownAfterAnHour() {
    assertThat(growth(50, minute -> minute)).isEmpty();
    assertThat(growth(60, minute -> minute)).hasValue(1440);
  }

  @Test
  void oneImportOrAShrinkingUsePredictsNothing() {
    assertThat(growth(180, minute -> Math.clamp(minute, 100, 140))).hasValue(0);
    assertThat(growth(180, minute -> 1000L - minute)).hasValue(0);
  }

  @Test
  void aNightlyJobCountsAtNoon() {
    assertThat(growth(5 * 1440 + 720, minute -> minute / 1440 * 700L)).hasValue(700);
  }

  @Test
  void aRunawayWriterShowsAfterThreeHoursDespiteQuietDays() {
    assertThat(growth(5180, minute -> Math.max(minute, 5000))).hasValue(1440);
  }
}
