package io.setkeeper.cli.ui;

import java.time.Duration;

/**
 * The pauses between the readings of a site.
 *
 * @param list for its StatefulSets
 * @param row for each set in the list
 * @param detail for a set that is open
 */
record Pace(Duration list, Duration row, Duration detail) {
  static final Pace SANDBOX =
      new Pace(Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofMillis(300));
  static final Pace CLUSTER =
      new Pace(Duration.ofSeconds(5), Duration.ofSeconds(15), Duration.ofSeconds(2));

  /** How long the connections to a set stay open after the last look. */
  static final Duration IDLE = Duration.ofSeconds(20);
}
