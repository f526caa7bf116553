package io.setkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationTextTest {
  @ParameterizedTest
  @CsvSource({"PT0.9S, 0 s", "PT1M, 1 min 0 s", "PT2H12S, 120 min 12 s"})
  void aMeasuredTimeKeepsItsSeconds(Duration time, String text) {
    assertThat(DurationText.exact(time)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({
    "PT-2S, <invalid>",
    "PT-1S, 0s",
    "PT119S, 119s",
    "PT150S, 2m30s",
    "PT15M30S, 15m",
    "PT3H20M, 3h20m",
    "PT47H, 47h",
    "P2DT3H, 2d3h",
    "P400D, 400d",
    "P731D, 2y1d"
  })
  void anAgeGetsCoarserAsItGrows(Duration age, String text) {
    assertThat(DurationText.age(Instant.EPOCH, Instant.EPOCH.plus(age))).isEqualTo(text);
  }
}
