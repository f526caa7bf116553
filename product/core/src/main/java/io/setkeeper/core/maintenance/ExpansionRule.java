package io.setkeeper.core.maintenance;

import io.setkeeper.core.maintenance.MaintenanceState.Health;
import io.setkeeper.core.maintenance.MaintenanceState.Replica;
import io.setkeeper.core.maintenance.MaintenanceState.ReplicaSet;
import io.setkeeper.core.maintenance.MaintenanceState.Volume;
import io.setkeeper.core.maintenance.MaintenanceTask.Level;
import io.setkeeper.core.plan.StepReason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The rule that expands the volumes of one replica set before they fill.
 *
 * <p>An expansion takes nothing from the set, and a full volume may be why it is unhealthy, so it
 * waits for nothing but the policy's interval. It can't be undone, so it needs a measurement or a
 * crash for lack of space, and never exceeds the maximum.
 *
 * <p>All members store the same data, so the fullest one decides for each volume. A member that is
 * down or new thus gets the space before it needs it. A volume with enough space keeps its size,
 * which leaves a move to smaller volumes alone.
 */
record ExpansionRule(ReplicaSet set, Instant now) {
  private static final double THRESHOLD = 0.8;
  private static final double STEP = 1.5;

  /** The share of a volume that a file system offers at least. */
  private static final double USABLE = 0.85;

  /** A volume that is half full grows this long before it would fill, ahead of the alert. */
  private static final Duration EARLY = Duration.ofDays(4);

  /**
   * Kubernetes restarts a crashed container within five minutes, and expands a file system sooner.
   */
  private static final Duration KUBELET_TIME = Duration.ofMinutes(6);

  private static final Duration STALLED = Duration.ofHours(1);

  List<MaintenanceTask> decide(boolean mayRestart) {
    if (set.policy().maxStorage().isEmpty()) {
      return List.of(report(Level.INFO, MaintenanceReason.EXPANSION_DISABLED.with(set.name())));
    }
    double demand = set.replicas().stream().mapToDouble(this::demand).max().orElse(0);
    List<MaintenanceTask> tasks = new ArrayList<>();
    for (Replica replica : set.replicas()) {
      boolean isFirst = tasks.stream().noneMatch(MaintenanceTask.Restart.class::isInstance);
      replica
          .volume()
          .flatMap(it ->
              it.capacity() < it.requested()
                  ? Optional.of(pending(replica, it, mayRestart && isFirst))
                  : expansion(it, demand))
          .filter(it -> !tasks.contains(it))
          .ifPresent(tasks::add);
    }
    if (tasks.isEmpty() && demand > 0) {
      tasks.add(
          report(
              Level.INFO,
              MaintenanceReason.ENOUGH_SPACE.with(
                  set.name(), percent(demand, sizes().min().orElseThrow()))));
    }
    return List.copyOf(tasks);
  }

  /**
   * The bytes of its volume that a member occupies, with the file system's overhead. The overhead
   * is bounded, or a file system that does not follow its PVC would be expanded again and again.
   */
  private double demand(Replica replica) {
    if (replica.volume().isEmpty() || isShared(replica.volume().get())) {
      return 0;
    }
    Volume volume = replica.volume().get();
    if (replica.health() == Health.DISK_FULL) {
      // Soon after an expansion, the crash may be from before it.
      return isExpandedWithin(volume, STALLED) ? 0 : (double) volume.capacity();
    }
    return volume
        .use()
        .map(it -> Math.min(it.fraction() * volume.capacity(), it.usedBytes() / USABLE))
        .orElse(0.0);
  }

  private static boolean isShared(Volume volume) {
    return volume.use().filter(it -> it.isShared(volume.size())).isPresent();
  }

  private Optional<MaintenanceTask> expansion(Volume volume, double demand) {
    if (isShared(volume)) {
      return Optional.of(report(Level.INFO, MaintenanceReason.SHARED_DISK.with(volume.pvc())));
    }
    if (demand == 0 || !isTight(volume.size(), demand)) {
      return Optional.empty();
    }
    long maximum = set.policy().maxStorage().orElseThrow();
    if (volume.size() >= maximum) {
      return Optional.of(
          report(
              Level.WARNING,
              MaintenanceReason.AT_MAXIMUM.with(set.name(), new StorageSize(maximum))));
    }
    Duration interval = set.policy().expansionInterval();
    if (isExpandedWithin(volume, interval)) {
      return Optional.of(
          report(
              Level.WARNING,
              MaintenanceReason.TOO_SOON.with(
                  volume.pvc(), volume.expandedAt().orElseThrow().plus(interval))));
    }
    StorageSize size = new StorageSize(Math.min(maximum, target(demand)));
    MaintenanceReason why =
        demand >= THRESHOLD * volume.size()
            ? MaintenanceReason.EXPAND
            : MaintenanceReason.EXPAND_EARLY;
    return Optional.of(
        new MaintenanceTask.Expand(
            set.name(),
            volume.pvc(),
            size,
            why.with(
                volume.pvc(),
                new StorageSize(volume.size()),
                size,
                percent(demand, volume.size()))));
  }

  /** The size of another member's volume if that is enough, and otherwise the next step. */
  private long target(double demand) {
    return sizes()
        .filter(it -> !isTight(it, demand))
        .min()
        .orElseGet(() ->
            StorageSize.roundedUp(
                Math.max(
                    STEP * sizes().max().orElseThrow(), (demand + reserve(demand)) / THRESHOLD)));
  }

  private boolean isTight(long size, double demand) {
    return demand >= THRESHOLD * size
        || demand + reserve(demand) >= size
        || (demand >= size / 2.0 && demand + growthIn(EARLY) >= size);
  }

  /**
   * The growth until the next expansion is allowed, and as much again for missed runs. An import
   * looks like endless growth while it runs, so the data is expected to triple at most.
   */
  private double reserve(double demand) {
    return Math.min(growthIn(set.policy().expansionInterval().multipliedBy(2)), 2 * demand);
  }

  private double growthIn(Duration time) {
    return (double) set.bytesPerDay() * time.toSeconds() / Duration.ofDays(1).toSeconds();
  }

  /**
   * Some drivers expand a file system only when a pod starts. A crashed member can restart at any
   * time.
   */
  private MaintenanceTask pending(Replica replica, Volume volume, boolean mayRestart) {
    if ((mayRestart || replica.health() == Health.DISK_FULL)
        && volume.fileSystemPendingSince().filter(now.minus(KUBELET_TIME)::isAfter).isPresent()) {
      return new MaintenanceTask.Restart(
          set.name(), replica.pod(), MaintenanceReason.RESTART_TO_EXPAND.with(replica.pod()));
    }
    StorageSize size = new StorageSize(volume.requested());
    return isExpandedWithin(volume, STALLED)
        ? report(Level.INFO, MaintenanceReason.EXPANDING.with(volume.pvc(), size))
        : report(Level.FAILURE, MaintenanceReason.EXPANSION_STALLED.with(volume.pvc(), size));
  }

  private boolean isExpandedWithin(Volume volume, Duration time) {
    return volume.expandedAt().filter(now.minus(time)::isBefore).isPresent();
  }

  private LongStream sizes() {
    return set.replicas().stream().flatMap(it -> it.volume().stream()).mapToLong(Volume::size);
  }

  private static long percent(double demand, long size) {
    return Math.round(100 * demand / size);
  }

  private MaintenanceTask report(Level level, StepReason why) {
    return new MaintenanceTask.Report(set.name(), level, why);
  }
}
