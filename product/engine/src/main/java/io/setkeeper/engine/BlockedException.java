package io.setkeeper.engine;

import io.setkeeper.core.plan.StepReason;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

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

  /** See {@link StepResult.Blocked#unhealthy}. */
  public static BlockedException unhealthy(StepReason why) {
    return new BlockedException(StepResult.Blocked.unhealthy(why));
  }

  /** Refuses the request if there is an obstacle. */
  public static void throwIfPresent(Optional<StepReason> obstacle) {
    if (obstacle.isPresent()) {
      throw new BlockedException(obstacle.get());
    }
  }

  /** Does the same for several, as {@link StepResult.Blocked#before} reports them. */
  public static void throwIfAny(List<StepReason> obstacles, UnaryOperator<StepReason> why) {
    if (!obstacles.isEmpty()) {
      throw new BlockedException(StepResult.Blocked.before(obstacles, why));
    }
  }

  public StepResult.Blocked blocked() {
    return blocked;
  }
}
