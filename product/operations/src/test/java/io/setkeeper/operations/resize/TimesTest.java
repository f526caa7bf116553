package io.setkeeper.operations.resize;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TimesTest {
  @Test
  void theTimeSoFarChangesBeforeThePatienceIsOverHoweverLongItIs() {
    Duration patience = Duration.ofMinutes(10);

    assertThat(Times.soFar(Duration.ofMinutes(102), patience)).isEqualTo("1h40m");
    for (Duration time = Duration.ZERO; time.toDays() < 3; time = time.plusMinutes(5)) {
      assertThat(Times.soFar(time.plusMinutes(5), patience))
          .isNotEqualTo(Times.soFar(time, patience));
    }
  }
}
