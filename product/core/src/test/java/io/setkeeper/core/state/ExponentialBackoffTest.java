package io.setkeeper.core.state;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ExponentialBackoffTest {
  private final ExponentialBackoff backoff = new ExponentialBackoff(ofSeconds(3), ofSeconds(20));

  @Test
  void eachDelayIsTwiceTheLastOneUpToTheLimit() {
    assertThat(Stream.iterate(Duration.ZERO, backoff::after).limit(6).map(Duration::toSeconds))
        .containsExactly(0L, 3L, 6L, 12L, 20L, 20L);
  }

  @Test
  void eachFailureDoublesTheDelayUpToTheLimit() {
    assertThat(IntStream.range(0, 6).mapToObj(backoff::afterFailures).map(Duration::toSeconds))
        .containsExactly(0L, 3L, 6L, 12L, 20L, 20L);
  }

  @Test
  void noNumberOfFailuresOverflows() {
    assertThat(backoff.afterFailures(Integer.MAX_VALUE)).isEqualTo(ofSeconds(20));
  }

  @Test
  void aLimitBelowTheFirstDelayShortensThatToo() {
    assertThat(new ExponentialBackoff(ofSeconds(3), ofSeconds(1)).afterFailures(1))
        .isEqualTo(ofSeconds(1));
  }
}
