package io.setkeeper.simulator.keeper;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.state.Snapshot;

/**
 * A deliberate fault in a sidecar's logic. It changes the snapshot before the decision, or the
 * decision itself. Mutations test the simulator; production code has no hook for them.
 */
public interface KeeperMutation {
  /** No mutation: the sidecar decides as in production. */
  KeeperMutation NONE = new KeeperMutation() {};

  default Snapshot sees(Snapshot snapshot) {
    return snapshot;
  }

  /** Returns whether the sidecar reconfigures on a view of the StatefulSet that may be outdated. */
  default boolean trustsOldViews() {
    return false;
  }

  /** Returns whether the sidecar's samples never show {@code fsyncLock}. */
  default boolean ignoresLocks() {
    return false;
  }

  /** Returns the fault of the commands that follow a plan. */
  default PlanMutation plans() {
    return PlanMutation.NONE;
  }

  /** Returns the fault of a sharded cluster's coordinator. */
  default CoordinatorFlaw coordinator() {
    return CoordinatorFlaw.NONE;
  }

  /** Returns the fault of the init container. */
  default SeedFlaw seeding() {
    return SeedFlaw.NONE;
  }

  default Decision decides(Snapshot snapshot, Decision decision) {
    return decision;
  }
}
