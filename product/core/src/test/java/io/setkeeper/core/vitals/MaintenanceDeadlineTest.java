package io.setkeeper.core.vitals;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaintenanceDeadlineTest {
  @ParameterizedTest
  @CsvSource({
    "*/10 * * * *, PT2H",
    "0  3 * * ?, P2D",
    "0 3 * * 1-5, P14D",
    "0 3 1 * *, P62D",
    "@weekly, P14D",
    "@daily, P2D"
  })
  void oneRunOfAnyScheduleMayBeMissed(String schedule, Duration allowed) {
    assertThat(MaintenanceDeadline.of(schedule, Instant.EPOCH))
        .isEqualTo(Instant.EPOCH.plus(allowed));
  }
}
