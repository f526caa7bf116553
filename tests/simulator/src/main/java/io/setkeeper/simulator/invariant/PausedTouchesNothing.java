package io.setkeeper.simulator.invariant;

import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.state.StatefulSetView;
import java.util.Collection;
import java.util.Optional;

/** A paused set is not changed. */
public final class PausedTouchesNothing {
  private static final String NAME = "paused-touches-nothing";

  private PausedTouchesNothing() {}

  /**
   * Checks an action.
   *
   * @param wanted every version of the StatefulSet between the start of the snapshot and now. A
   *     sidecar can't know of a pause that begins in the meantime.
   */
  public static Optional<Violation> acts(String who, Collection<StatefulSetView.Known> wanted) {
    return wanted.stream().allMatch(StatefulSetView.Known::paused)
        ? Optional.of(new Violation(NAME, "the sidecar of " + who + " changes a paused set"))
        : Optional.empty();
  }
}
