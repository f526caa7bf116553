package io.setkeeper.engine;

import io.setkeeper.core.plan.StepReason;

/**
 * The way out of a {@link Procedure}'s inner checks. {@link Operation} returns its content as a
 * value, so no front end sees it.
 */
public final class BlockedException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private final transient StepResult.Blocked blocked;

  /** What was asked for can't be done with this set. */
  public BlockedException(StepReason why) {
    this(StepResult.Blocked.refused(why));
  }

  public BlockedException(StepResult.Blocked blocked) {
    super(blocked.why().toString());
    this.blocked = blocked;
  }

  public StepResult.Blocked blocked() {
    return blocked;
  }
}
