package io.setkeeper.simulator.invariant;

import io.setkeeper.core.invariant.Violation;
import java.util.Collection;
import java.util.Optional;

/**
 * A set is initiated once for each record. Two initiations would form two sets with the same name,
 * and both would accept majority writes.
 *
 * <p>In detail: when a mongod is initiated, no other volume holds the config of a set, whether its
 * pod exists or not, and the state ConfigMap does not name a set yet. An earlier initiation does
 * not count if all volumes that had its config have been emptied: no member can come back with that
 * config. {@link AcknowledgedWrites} judges what this loss costs.
 */
public final class OneInitiation {
  private static final String NAME = "one-initiation";

  private OneInitiation() {}

  /**
   * Checks an initiation.
   *
   * @param who the pod whose mongod was initiated
   * @param heldElsewhere the sets whose configs are on other volumes at that moment
   * @param recorded the set that the state ConfigMap names at that moment
   */
  public static Optional<Violation> initiated(
      String who, Collection<String> heldElsewhere, Optional<String> recorded) {
    if (!heldElsewhere.isEmpty()) {
      return Optional.of(
          new Violation(
              NAME, "%s is initiated while other volumes hold %s".formatted(who, heldElsewhere)));
    }
    return recorded.map(set ->
        new Violation(NAME, "%s is initiated though the record names set %s".formatted(who, set)));
  }
}
