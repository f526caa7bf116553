package io.setkeeper.core.maintenance;

import io.setkeeper.core.maintenance.MaintenanceState.ReplicaSet;
import io.setkeeper.core.maintenance.MaintenanceTask.Level;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.spread.Moves;
import io.setkeeper.core.plan.spread.Spread;
import io.setkeeper.core.quorum.SinglePoint;
import java.util.List;

/**
 * The rule that spreads the voters of a set again, if the owner has opted in.
 *
 * <p>It only says when. {@link Spread} decides each step, and has the safety argument. A move
 * begins only in a steady deployment, and a run continues no move that a person has begun. The
 * StatefulSet remembers which members were moved, so {@link Moves} prevents a loop across runs too.
 */
record SpreadRule(ReplicaSet set) {

  /**
   * The task that is due, or the report why it is not.
   *
   * @param isSteady whether the deployment is steady, and no pod is about to be restarted
   */
  List<MaintenanceTask> decide(boolean isSteady) {
    if (set.crowding().isMoving()) {
      return List.of(
          new MaintenanceTask.Spread(set.name(), MaintenanceReason.RESUME_SPREAD.with()));
    }
    return set.crowding().point().stream().map(it -> begin(it, isSteady)).toList();
  }

  private MaintenanceTask begin(SinglePoint point, boolean isSteady) {
    Object[] facts = {point.kind().label(), point.name(), point.pods().size(), point.voters()};
    if (!set.policy().spread()) {
      // If all voters are in one place, the cluster probably has no other.
      Level level = point.pods().size() < point.voters() ? Level.WARNING : Level.INFO;
      return new MaintenanceTask.Report(
          set.name(), level, MaintenanceReason.SPREAD_DISABLED.with(facts));
    }
    StepReason why = MaintenanceReason.SPREAD.with(facts);
    return isSteady
        ? new MaintenanceTask.Spread(set.name(), why)
        : new MaintenanceTask.Report(
            set.name(), Level.WARNING, MaintenanceReason.NOT_STEADY.with(why));
  }
}
