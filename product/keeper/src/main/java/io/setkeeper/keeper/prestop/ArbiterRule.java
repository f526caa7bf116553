package io.setkeeper.keeper.prestop;

import io.setkeeper.core.reconcile.PreStopCheck;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Snapshot;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * A preStop rule for the arbiters of a set that requires authentication. An arbiter holds no users,
 * so nobody can log in to it, and all that the sidecar can find out is that it is an arbiter. The
 * rule lets such an arbiter exit. It has no data and is never primary, so it never has to step
 * down. Whether the other members are a majority without it can't be known, and waiting would not
 * change that.
 */
public final class ArbiterRule implements Function<Snapshot, PreStopCheck.Answer> {
  private final Function<Snapshot, PreStopCheck.Answer> otherwise;
  private volatile BooleanSupplier isArbiter = () -> false;

  /**
   * @param otherwise the rule for every other mongod, and for an arbiter that can be probed
   */
  public ArbiterRule(Function<Snapshot, PreStopCheck.Answer> otherwise) {
    this.otherwise = otherwise;
  }

  /**
   * Sets how to find out whether this pod's mongod is an arbiter. Before this call, the rule takes
   * no mongod for one.
   *
   * @param reportsArbiter whether this pod's mongod has said that it is an arbiter
   */
  public void learn(BooleanSupplier reportsArbiter) {
    isArbiter = reportsArbiter;
  }

  /** Whether the only thing known about this pod's mongod is that it is an arbiter. */
  public boolean appliesTo(Snapshot snapshot) {
    return snapshot.ownMongod() instanceof Mongod.Unknown && isArbiter.getAsBoolean();
  }

  @Override
  public PreStopCheck.Answer apply(Snapshot snapshot) {
    return appliesTo(snapshot)
        ? new PreStopCheck.Open("this pod's mongod is an arbiter: it never needs to step down")
        : otherwise.apply(snapshot);
  }
}
