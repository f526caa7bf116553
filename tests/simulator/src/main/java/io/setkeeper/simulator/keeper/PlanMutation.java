package io.setkeeper.simulator.keeper;

import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.state.Snapshot;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A deliberate fault in a command that follows a plan. Production code has no hook for it.
 *
 * @param sees what the command makes of the set's state
 * @param skips the steps that it leaves out
 * @param reads what it makes of a snapshot
 */
public record PlanMutation(
    UnaryOperator<SetState> sees, Predicate<Object> skips, UnaryOperator<Snapshot> reads) {
  /** No mutation: the command decides as in production. */
  public static final PlanMutation NONE = seeing(set -> set);

  public static PlanMutation seeing(UnaryOperator<SetState> sees) {
    return new PlanMutation(sees, _ -> false, it -> it);
  }

  public static PlanMutation skipping(Predicate<Object> skips) {
    return new PlanMutation(set -> set, skips, it -> it);
  }

  public static PlanMutation reading(UnaryOperator<Snapshot> reads) {
    return new PlanMutation(set -> set, _ -> false, reads);
  }
}
