package io.setkeeper.core.maintenance;

import io.setkeeper.core.maintenance.MaintenanceState.ReplicaSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The decision about what {@code setkeeper maintain} does now. {@link RenewalRule}, {@link
 * ExpansionRule}, {@link RebuildRule} and {@link SpreadRule} each have their safety argument.
 *
 * <p>The decision depends only on the state, so a run may be missed, killed, or overlap with
 * another. The rules do not wait for each other, so one that can't succeed blocks no other. A
 * paused set is not changed.
 *
 * <p>Only a restart or a move makes a working server unavailable. Both need a steady deployment. A
 * decision has at most one restart, and then begins no move. The pod's preStop hook then protects
 * the majority, as in a rollout.
 */
public final class Maintenance {
  private Maintenance() {}

  /** The tasks, in the order in which they are carried out. */
  public static List<MaintenanceTask> decide(MaintenanceState state, Instant now) {
    List<MaintenanceTask> tasks = new ArrayList<>();
    state
        .certificate()
        .ifPresent(it ->
            tasks.addAll(
                unlessPaused(it.isPaused(), RenewalRule.decide(it, state.isSteady(), now))));
    for (ReplicaSet set : state.sets()) {
      boolean mayRestart =
          state.isSteady() && tasks.stream().noneMatch(MaintenanceTask.Restart.class::isInstance);
      tasks.addAll(unlessPaused(set.isPaused(), new ExpansionRule(set, now).decide(mayRestart)));
      tasks.addAll(unlessPaused(set.isPaused(), new RebuildRule(set, now).decide()));
    }
    boolean mayMove =
        state.isSteady() && tasks.stream().noneMatch(MaintenanceTask.Restart.class::isInstance);
    for (ReplicaSet set : state.sets()) {
      tasks.addAll(unlessPaused(set.isPaused(), new SpreadRule(set).decide(mayMove)));
    }
    return List.copyOf(tasks);
  }

  private static List<MaintenanceTask> unlessPaused(boolean isPaused, List<MaintenanceTask> tasks) {
    return isPaused ? tasks.stream().map(Maintenance::postponed).toList() : tasks;
  }

  private static MaintenanceTask postponed(MaintenanceTask task) {
    return task instanceof MaintenanceTask.Report report
            && report.level() != MaintenanceTask.Level.WAITING
        ? task
        : new MaintenanceTask.Report(
            task.statefulSet(),
            MaintenanceTask.Level.WARNING,
            MaintenanceReason.PAUSED.with(task.statefulSet(), task.why()));
  }
}
