package io.setkeeper.restore.inplace;

import java.time.Instant;
import java.util.Optional;

/**
 * A replica set's election term and config version. A running driver remembers the highest that it
 * has seen ({@code electionId} and {@code setVersion}), and ignores a primary with lower ones. So
 * they must rise with each switch, in either direction. Pure.
 */
record Epoch(long term, long version) {
  static final Epoch NONE = new Epoch(0, 0);

  /** More elections and reconfigs than a set has while it stops. */
  private static final long WHILE_STOPPING = 100;

  /** More than it has during a restore, or between two switches. */
  private static final long WHILE_RUNNING = 1000;

  /** The epoch for restored data. A set that doesn't answer has had less than one a minute. */
  static Epoch forStaging(Optional<Epoch> current, Instant now) {
    return current.map(it -> it.plus(WHILE_RUNNING)).orElse(NONE.plus(now.getEpochSecond() / 60));
  }

  /** The epoch that the set needs after the switch that begins now. */
  static Epoch afterSwitch(Optional<Epoch> current, InPlaceState state) {
    Epoch presumed =
        state.phase().isBeforeSwitch()
            ? NONE
            : state.staged().max(state.required()).plus(WHILE_RUNNING);
    return current.map(it -> it.plus(WHILE_STOPPING)).orElse(presumed).max(state.required());
  }

  private Epoch plus(long margin) {
    return new Epoch(term + margin, version + margin);
  }

  private Epoch max(Epoch other) {
    return new Epoch(Math.max(term, other.term), Math.max(version, other.version));
  }
}
