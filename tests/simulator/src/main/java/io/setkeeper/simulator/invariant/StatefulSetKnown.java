package io.setkeeper.simulator.invariant;

import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.util.Optional;

/**
 * No reconfig happens while the API server has been down for long. The set may have been paused or
 * scaled since.
 */
public final class StatefulSetKnown {
  private static final String NAME = "statefulset-known";

  /** A broken watch is open again within 15 s, and reading a snapshot takes a few seconds. */
  private static final Duration LONGEST = Duration.ofSeconds(20);

  private StatefulSetKnown() {}

  /**
   * Checks the request for a reconfig.
   *
   * @param decidedOn the StatefulSet that the decision is based on
   * @param unavailable for how long the API server had been down when the StatefulSet was read
   */
  public static Optional<Violation> asked(
      String who, StatefulSetView decidedOn, Duration unavailable) {
    boolean fresh = decidedOn instanceof StatefulSetView.Known set && set.fresh();
    return fresh || unavailable.compareTo(LONGEST) <= 0
        ? Optional.empty()
        : Optional.of(
            new Violation(
                NAME,
                "the sidecar of %s reconfigures, but the API server has been down for %d s"
                    .formatted(who, unavailable.toSeconds())));
  }
}
