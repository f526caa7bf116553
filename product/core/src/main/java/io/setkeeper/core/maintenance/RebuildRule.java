package io.setkeeper.core.maintenance;

import io.setkeeper.core.maintenance.MaintenanceState.Health;
import io.setkeeper.core.maintenance.MaintenanceState.RebuildStage;
import io.setkeeper.core.maintenance.MaintenanceState.Replica;
import io.setkeeper.core.maintenance.MaintenanceState.ReplicaSet;
import io.setkeeper.core.maintenance.MaintenanceTask.Level;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.storage.Replace;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The rule that gives a stale or damaged member a new volume, if the owner has opted in.
 *
 * <p>It only chooses the member. {@link Replace} decides each step, and has the argument why no
 * acknowledged write is lost. Because no person is watching, this rule adds:
 *
 * <ul>
 *   <li>The member's own mongod must give the evidence, until its volume is deleted. A member that
 *       recovers before that gets its vote back, and one that falls silent keeps its volume.
 *   <li>A set has one rebuild at a time, and deletes no volume during another operation: a new
 *       version that can't read the files is no reason to delete them. A rebuild that has not come
 *       that far is cancelled, because the other operation may wait for it.
 *   <li>A fault that returns has a cause that a new volume does not cure, so it is left to a
 *       person.
 *   <li>Rollback files may be the only copy of lost writes, and a run has no disk to save them on.
 *       So such a volume is left to a person.
 * </ul>
 */
record RebuildRule(ReplicaSet set, Instant now) {
  /** A fault within this time of a member's rebuild counts as the same one. */
  private static final Duration RELAPSE = Duration.ofDays(30);

  private static final Duration STALLED = Duration.ofHours(1);

  List<MaintenanceTask> decide() {
    List<MaintenanceTask> tasks = new ArrayList<>();
    set.replicas().stream()
        .filter(it -> it.rebuild() != RebuildStage.NONE)
        .forEach(it -> tasks.addAll(resume(it)));
    boolean isBusy = !tasks.isEmpty();
    for (Replica replica : set.replicas()) {
      if (replica.rebuild() == RebuildStage.NONE && replica.fault().isPresent()) {
        MaintenanceTask task = begin(replica, replica.fault().get().evidence(), isBusy);
        isBusy |= task instanceof MaintenanceTask.Rebuild;
        tasks.add(task);
      }
    }
    return tasks;
  }

  private MaintenanceTask begin(Replica replica, String evidence, boolean isBusy) {
    String pod = replica.pod();
    if (!set.policy().rebuild()) {
      return report(Level.WARNING, MaintenanceReason.REBUILD_DISABLED.with(pod, evidence));
    }
    if (isRebuiltWithin(replica, RELAPSE)) {
      return report(
          Level.FAILURE,
          MaintenanceReason.FAULT_RETURNED.with(pod, replica.rebuiltAt().orElseThrow(), evidence));
    }
    if (replica.rolledBackAt().isPresent()) {
      return report(Level.WARNING, MaintenanceReason.ROLLBACK_FILES.with(pod, evidence));
    }
    StepReason why = MaintenanceReason.REBUILD.with(pod, evidence);
    Optional<StepReason> other =
        isBusy ? Optional.of(MaintenanceReason.OTHER_REBUILD.with()) : set.operation();
    return other.isPresent()
        ? report(Level.WARNING, MaintenanceReason.OTHER_OPERATION.with(other.get(), why))
        : new MaintenanceTask.Rebuild(set.name(), replica.ordinal(), why);
  }

  private List<MaintenanceTask> resume(Replica replica) {
    String pod = replica.pod();
    boolean hasData = replica.rebuild() == RebuildStage.BEGUN;
    if (hasData && (replica.health() == Health.SERVING || !set.policy().rebuild())) {
      MaintenanceReason why =
          set.policy().rebuild() ? MaintenanceReason.RECOVERED : MaintenanceReason.OPTED_OUT;
      return List.of(
          new MaintenanceTask.CancelRebuild(set.name(), replica.ordinal(), why.with(pod)));
    }
    if (hasData && set.operation().isPresent()) {
      return List.of(
          new MaintenanceTask.CancelRebuild(
              set.name(),
              replica.ordinal(),
              MaintenanceReason.INTERRUPTED.with(pod, set.operation().get())));
    }
    if (hasData && replica.rolledBackAt().isPresent()) {
      return List.of(
          new MaintenanceTask.CancelRebuild(
              set.name(), replica.ordinal(), MaintenanceReason.ROLLED_BACK.with(pod)));
    }
    MaintenanceTask next =
        hasData && replica.fault().isEmpty()
            ? report(Level.WAITING, MaintenanceReason.NO_EVIDENCE.with(pod))
            : new MaintenanceTask.Rebuild(
                set.name(), replica.ordinal(), MaintenanceReason.RESUME.with(pod));
    boolean makesProgress =
        !hasData
            && replica.fault().isEmpty()
            && (replica.health() == Health.RECOVERING || replica.health() == Health.SERVING);
    return makesProgress || isRebuiltWithin(replica, STALLED)
        ? List.of(next)
        : List.of(next, report(Level.FAILURE, MaintenanceReason.REBUILD_STALLED.with(pod)));
  }

  private boolean isRebuiltWithin(Replica replica, Duration time) {
    return replica.rebuiltAt().filter(now.minus(time)::isBefore).isPresent();
  }

  private MaintenanceTask report(Level level, StepReason why) {
    return new MaintenanceTask.Report(set.name(), level, why);
  }
}
