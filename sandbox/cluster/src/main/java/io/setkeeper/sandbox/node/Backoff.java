package io.setkeeper.sandbox.node;

import java.time.Duration;

/**
 * The kubelet's back-off for restarting a container. The first restart is immediate. The next ones
 * wait 10 s, then twice as long each time, up to 5 minutes. After a run of 10 minutes the back-off
 * starts again.
 *
 * @param delay the delay before the next restart
 */
record Backoff(Duration delay) {
  private static final Duration FIRST = Duration.ofSeconds(10);
  private static final Duration LONGEST = Duration.ofMinutes(5);
  private static final Duration WELL = LONGEST.multipliedBy(2);

  /** The back-off of a container that has never ended. */
  static final Backoff NONE = new Backoff(Duration.ZERO);

  /** The back-off for the next end of the container, given the duration of its last run. */
  Backoff after(Duration ran) {
    if (ran.compareTo(WELL) >= 0) {
      return NONE;
    }
    Duration doubled = delay.isZero() ? FIRST : delay.multipliedBy(2);
    return new Backoff(doubled.compareTo(LONGEST) > 0 ? LONGEST : doubled);
  }
}
