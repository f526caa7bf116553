package io.setkeeper.status.advise;

import io.setkeeper.status.advise.query.SlowShape;
import io.setkeeper.status.advise.query.SlowTotals;
import io.setkeeper.status.advise.query.SlowTotals.Measure;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What the slow operations of one member have waited for.
 *
 * @param period the time that its log covers
 */
record LoggedWaits(List<SlowShape> shapes, Duration period) {
  private static final Duration NOTICEABLE = Duration.ofSeconds(10);

  SlowTotals all() {
    return of(_ -> true);
  }

  /** The shapes whose operations had a write conflict each, on average. */
  SlowTotals conflicting() {
    return of(it -> it.get(Measure.WRITE_CONFLICTS) >= it.count());
  }

  /** The operation with the most write conflicts. */
  Optional<String> contended() {
    return shapes.stream()
        .filter(it -> it.totals().get(Measure.WRITE_CONFLICTS) > 0)
        .max(Comparator.comparingLong(it -> it.totals().get(Measure.WRITE_CONFLICTS)))
        .map(IndexFindings::describe);
  }

  /**
   * The waits for other members, in the shapes that have long ones. A busy node delays some writes
   * too, so shorter waits count only if writes were always waiting, on average: one for a quarter
   * of a second, or two for a tenth.
   */
  Duration awaitingSecondaries() {
    if (awaitingSecondaries(100).compareTo(period.multipliedBy(2)) >= 0) {
      return awaitingSecondaries(100);
    }
    return awaitingSecondaries(awaitingSecondaries(250).compareTo(period) >= 0 ? 250 : 500);
  }

  private Duration awaitingSecondaries(long leastMillis) {
    return secondaries(of(it -> secondaries(it).toMillis() >= leastMillis * it.count()));
  }

  static Duration secondaries(SlowTotals totals) {
    return totals.time(Measure.WRITE_CONCERN_MICROS).plus(totals.time(Measure.FLOW_CONTROL_MICROS));
  }

  /** Whether a wait has this share of the slow time, and is no brief episode of the period. */
  boolean explains(Duration wait, double share) {
    return wait.compareTo(NOTICEABLE) >= 0
        && wait.compareTo(period.dividedBy(10)) >= 0
        && (double) wait.toMillis() >= share * (double) all().time().toMillis();
  }

  private SlowTotals of(Predicate<SlowTotals> chosen) {
    return shapes.stream()
        .map(SlowShape::totals)
        .filter(chosen)
        .reduce(SlowTotals.NONE, SlowTotals::plus);
  }
}
