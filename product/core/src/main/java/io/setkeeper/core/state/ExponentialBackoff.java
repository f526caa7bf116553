package io.setkeeper.core.state;

import static io.setkeeper.core.state.Durations.shorter;

import java.time.Duration;

/**
 * An exponential back-off: a delay that doubles up to a limit. The caller keeps the last delay or
 * the number of failures.
 */
public record ExponentialBackoff(Duration first, Duration longest) {
  /** The delay that follows another one. After zero, it is the first. */
  public Duration after(Duration last) {
    return shorter(last.isZero() ? first : last.multipliedBy(2), longest);
  }

  /** The delay after so many failures in a row. Without a failure, it is zero. */
  public Duration afterFailures(int failures) {
    Duration delay = Duration.ZERO;
    for (int i = 0; i < failures && delay.compareTo(longest) < 0; i++) {
      delay = after(delay);
    }
    return delay;
  }
}
