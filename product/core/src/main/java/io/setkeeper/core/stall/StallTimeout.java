package io.setkeeper.core.stall;

import java.time.Duration;
import java.util.Optional;

/**
 * How long a mongod may wait for its disk before it counts as stalled, and whether the sidecars
 * then act.
 *
 * @param annotated the time that the annotation gives; empty for the default
 * @param acts false if stalls are only reported
 */
public record StallTimeout(Optional<Duration> annotated, boolean acts) {
  public static final StallTimeout DEFAULT = new StallTimeout(Optional.empty(), true);
  public static final StallTimeout OFF = new StallTimeout(Optional.empty(), false);
  public static final Duration SHORTEST = Duration.ofSeconds(3);
  public static final Duration LONGEST = Duration.ofMinutes(10);

  /** The time. By default, a set waits for a stalled primary as long as for an unreachable one. */
  public Duration given(Duration electionTimeout) {
    return annotated.orElse(electionTimeout.compareTo(SHORTEST) < 0 ? SHORTEST : electionTimeout);
  }
}
