package io.setkeeper.core.plan.spread;

import java.util.Optional;

/**
 * One change while a set is spread.
 *
 * @param move empty if only the placeholders of an earlier move are left
 */
public record SpreadStep(Change change, Optional<Move> move) {
  /** What the step does. */
  public enum Change {
    CREATE_BLOCKERS,
    CREATE_TRIALS,
    /** Remembers that no node has room for the move. */
    RULE_OUT,
    /** Records the move. If a vote moves, it also asks the sidecars to take that. */
    BEGIN,
    DELETE_POD,
    /** Does what the plan of the replacement does next, which may be to wait. */
    REPLACE,
    DELETE_TRIALS,
    DELETE_PLACEHOLDERS,
    /** Removes the record of a move that has deleted nothing, and lets the member vote again. */
    CANCEL,
    /** Does the same for a move that is complete. */
    END
  }
}
