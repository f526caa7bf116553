package io.setkeeper.simulator.invariant;

import io.setkeeper.core.invariant.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * No write that a majority has acknowledged is lost: a member that accepts writes has all of them.
 *
 * <p>No replica set can keep this promise without a limit on lost volumes. A write is safe while
 * every majority that can elect a primary includes a member that has the write. So a volume may be
 * emptied only
 *
 * <ol>
 *   <li>if it is the only one since the set was last whole ({@link ConvergedState}) with every
 *       acknowledged write on every voter,
 *   <li>if at least one other voter is left, and
 *   <li>if no other volume holds an older config than the primary's. An empty voter would follow
 *       that config just as readily.
 * </ol>
 *
 * If more volumes are lost, or after a recovery order, a missing write is not a violation: see
 * {@link #forgiven}.
 *
 * @param <W> the type that identifies a write
 */
public final class AcknowledgedWrites<W> {
  private static final String NAME = "acknowledged-writes";

  private final List<W> acknowledged = new ArrayList<>();

  /** Records a write that was acknowledged with {@code w: "majority"}. */
  public void acknowledged(W write) {
    acknowledged.add(write);
  }

  /** The number of acknowledged writes. */
  public int count() {
    return acknowledged.size();
  }

  /**
   * Checks a member that accepts writes now, or any member at the end of a run: it has every
   * acknowledged write.
   */
  public Optional<Violation> primary(String who, Predicate<W> has) {
    for (W write : acknowledged) {
      if (!has.test(write)) {
        return Optional.of(
            new Violation(
                NAME,
                "%s is primary without write %s, which a majority acknowledged"
                    .formatted(who, write)));
      }
    }
    return Optional.empty();
  }

  /** Drops the writes that this member does not have, because a person gave them up. */
  public void forgiven(Predicate<W> has) {
    acknowledged.removeIf(write -> !has.test(write));
  }
}
