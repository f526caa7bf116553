package io.setkeeper.simulator.maintenance;

import io.setkeeper.core.diagnostic.DataFault;
import io.setkeeper.core.maintenance.Maintenance;
import io.setkeeper.core.maintenance.MaintenancePolicy;
import io.setkeeper.core.maintenance.MaintenanceState;
import io.setkeeper.core.maintenance.MaintenanceState.Health;
import io.setkeeper.core.maintenance.MaintenanceState.Replica;
import io.setkeeper.core.maintenance.MaintenanceState.ReplicaSet;
import io.setkeeper.core.maintenance.MaintenanceTask;
import io.setkeeper.core.maintenance.StorageSize;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.storage.Replace;
import io.setkeeper.core.plan.storage.ReplaceState;
import io.setkeeper.core.plan.storage.ReplaceStep;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The production decision, and mutants of it. Each mutant hides a fact from it, or changes its
 * result.
 */
enum Maintainer {
  PRODUCTION,
  RENEWS_ONLY_WHEN_HEALTHY,
  EXPANDS_ONLY_WHEN_HEALTHY,
  IGNORES_MAXIMUM,
  IGNORES_INTERVAL,
  EXPANDS_TO_MAXIMUM,
  IGNORES_NEW_VOLUMES,
  REBUILDS_SILENT_MEMBERS,
  IGNORES_OPERATIONS,
  FORGETS_REBUILDS,
  NEVER_CANCELS,
  IGNORES_PAUSE,
  SKIPS_CHECKS_OF_REPLACE;

  List<MaintenanceTask> decide(MaintenanceState state, Instant now) {
    if (this == PRODUCTION) {
      return Maintenance.decide(state, now);
    }
    return Maintenance.decide(
            new MaintenanceState(
                state.certificate(),
                state.sets().stream().map(this::seen).toList(),
                state.isSteady()),
            now)
        .stream()
        .filter(it -> !drops(it, state))
        .map(it ->
            this == EXPANDS_TO_MAXIMUM && it instanceof MaintenanceTask.Expand expand
                ? new MaintenanceTask.Expand(
                    it.statefulSet(), expand.pvc(), new StorageSize(ModelSet.MAXIMUM), it.why())
                : it)
        .toList();
  }

  Next<ReplaceStep> next(SetState set, ReplaceState state) {
    if (this == SKIPS_CHECKS_OF_REPLACE) {
      return new Next.Do<>(
          state.stage() == ReplaceState.Stage.BEGUN
              ? ReplaceStep.DELETE_VOLUME
              : Replace.left(state).getFirst());
    }
    return Replace.next(set, Replace.left(state), state);
  }

  private boolean drops(MaintenanceTask task, MaintenanceState state) {
    return switch (this) {
      case RENEWS_ONLY_WHEN_HEALTHY -> task instanceof MaintenanceTask.Renew && !state.isSteady();
      case EXPANDS_ONLY_WHEN_HEALTHY ->
          task instanceof MaintenanceTask.Expand
              && state.sets().getFirst().replicas().stream()
                  .anyMatch(it -> it.health() == Health.SILENT);
      case NEVER_CANCELS -> task instanceof MaintenanceTask.CancelRebuild;
      default -> false;
    };
  }

  private ReplicaSet seen(ReplicaSet set) {
    MaintenancePolicy policy = set.policy();
    return new ReplicaSet(
        set.name(),
        new MaintenancePolicy(
            this == IGNORES_MAXIMUM ? OptionalLong.of(Long.MAX_VALUE) : policy.maxStorage(),
            this == IGNORES_INTERVAL ? Duration.ZERO : policy.expansionInterval(),
            policy.rebuild(),
            policy.spread(),
            policy.certificateLifetime()),
        set.isPaused() && this != IGNORES_PAUSE,
        set.operation().filter(_ -> this != IGNORES_OPERATIONS),
        set.bytesPerDay(),
        set.replicas().stream().map(this::seen).toList());
  }

  private Replica seen(Replica it) {
    return new Replica(
        it.ordinal(),
        it.pod(),
        it.health(),
        this == REBUILDS_SILENT_MEMBERS && it.health() == Health.SILENT
            ? Optional.of(new DataFault(it.pod(), it.pod(), DataFault.Kind.DAMAGED, "it is silent"))
            : it.fault(),
        it.volume().filter(_ -> this != IGNORES_NEW_VOLUMES || it.health() != Health.RECOVERING),
        it.rebuild(),
        it.rebuiltAt().filter(_ -> this != FORGETS_REBUILDS),
        Optional.empty());
  }
}
