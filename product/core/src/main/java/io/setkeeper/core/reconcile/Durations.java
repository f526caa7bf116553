package io.setkeeper.core.reconcile;

import java.time.Duration;

/** Comparisons of durations. */
final class Durations {
  private Durations() {}

  static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
