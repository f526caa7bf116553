package io.setkeeper.core.plan.migration;

import io.setkeeper.core.state.Join.Phase;
import java.util.Optional;

/** A step of a {@link Migration}. Each one changes only annotations of the StatefulSet. */
public enum MigrationStep {
  /** Adds the new members again, after they have left. */
  REJOIN,
  /** Makes the new members visible to clients. */
  ANNOUNCE,
  /** Moves the votes and the primary to the new members. */
  TAKE_OVER,
  /** Moves them back to the source members. */
  HAND_BACK,
  /** Does the same, and removes the new members. */
  LEAVE,
  /** Removes the source members. It can't be undone. */
  REMOVE_SOURCE,
  /** Removes all annotations of the join. */
  CLEAN_UP;

  /** The phase that the step requests; empty for {@link #CLEAN_UP}. */
  public Optional<Phase> phase() {
    return switch (this) {
      case REJOIN, HAND_BACK -> Optional.of(Phase.FOLLOW);
      case ANNOUNCE -> Optional.of(Phase.ANNOUNCE);
      case TAKE_OVER -> Optional.of(Phase.TAKE_OVER);
      case LEAVE -> Optional.of(Phase.LEAVE);
      case REMOVE_SOURCE -> Optional.of(Phase.FINISH);
      case CLEAN_UP -> Optional.empty();
    };
  }
}
