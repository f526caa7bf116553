package io.setkeeper.simulator.run;

import io.setkeeper.core.invariant.Violation;
import java.util.Map;
import java.util.Optional;

/**
 * The result of a run.
 *
 * @param violation the first violation of an invariant; empty if all held
 * @param marks the marks that the run reached, and how often
 */
public record Result(
    long seed, Optional<Violation> violation, Map<String, Integer> marks, Statistics statistics) {
  public Result {
    marks = Map.copyOf(marks);
  }

  /**
   * The figures of a run.
   *
   * @param virtualMillis the length of the run
   * @param wholeAfter the milliseconds from the end of the faults until the set was whole and
   *     stayed so; -1 if it was not
   */
  public record Statistics(
      long virtualMillis, long wholeAfter, int writesAcknowledged, int configsCommitted) {}
}
