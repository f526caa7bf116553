package io.setkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PollTest {
  private final AtomicInteger checks = new AtomicInteger();

  /** Each check takes a second of its clock. */
  private Poll within(int seconds) {
    return new Poll(
        Duration.ZERO, Instant.ofEpochSecond(seconds), () -> Instant.ofEpochSecond(checks.get()));
  }

  @Test
  void theWaitEndsWithTheFirstCheckThatHolds() throws InterruptedException {
    assertThat(within(10).until(() -> checks.incrementAndGet() == 3)).isTrue();
    assertThat(checks).hasValue(3);
  }

  @Test
  void theWaitFailsWithTheFirstCheckAfterTheDeadline() throws InterruptedException {
    assertThat(within(10).until(() -> checks.incrementAndGet() < 0)).isFalse();
    assertThat(checks).hasValue(11);
  }

  @Test
  void aConditionThatHoldsCountsEvenAfterTheDeadline() throws InterruptedException {
    assertThat(within(-1).until(() -> true)).isTrue();
  }

  @Test
  void anInterruptionEndsAWaitWithoutADeadline() {
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> Poll.of(Duration.ofMillis(1), Poll.FOREVER).until(() -> false))
        .isInstanceOf(InterruptedException.class);
  }
}
