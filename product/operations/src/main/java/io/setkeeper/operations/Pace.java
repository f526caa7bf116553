package io.setkeeper.operations;

import java.time.Duration;

/**
 * How fast a change goes.
 *
 * @param pause the time between two looks at the set
 * @param patience how long to wait for a set that does not get on
 */
public record Pace(Duration pause, Duration patience) {
  /** Looks every second. */
  public static Pace of(Duration patience) {
    return new Pace(Duration.ofSeconds(1), patience);
  }
}
