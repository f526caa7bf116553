package io.setkeeper.simulator.keeper;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.spread.Spread;
import io.setkeeper.core.plan.spread.SpreadState;
import io.setkeeper.core.plan.spread.SpreadStep;
import io.setkeeper.core.state.Snapshot;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A deliberate fault in a command that follows a plan. Production code has no hook for it.
 *
 * @param sees what the command makes of the set's state
 * @param skips the steps that it leaves out
 * @param reads what it makes of a snapshot
 * @param spreads what it does next while it spreads a set
 */
public record PlanMutation(
    UnaryOperator<SetState> sees,
    Predicate<Object> skips,
    UnaryOperator<Snapshot> reads,
    BiFunction<SetState, SpreadState, Next<SpreadStep>> spreads) {
  /** No mutation: the command decides as in production. */
  public static final PlanMutation NONE = seeing(set -> set);

  public static PlanMutation seeing(UnaryOperator<SetState> sees) {
    return new PlanMutation(sees, _ -> false, it -> it, Spread::next);
  }

  public static PlanMutation skipping(Predicate<Object> skips) {
    return new PlanMutation(set -> set, skips, it -> it, Spread::next);
  }

  public static PlanMutation reading(UnaryOperator<Snapshot> reads) {
    return new PlanMutation(set -> set, _ -> false, reads, Spread::next);
  }

  public static PlanMutation spreading(BiFunction<SetState, SpreadState, Next<SpreadStep>> next) {
    return new PlanMutation(set -> set, _ -> false, it -> it, next);
  }
}
