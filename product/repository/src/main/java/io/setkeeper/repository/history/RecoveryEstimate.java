package io.setkeeper.repository.history;

import io.setkeeper.mongodb.backup.RecoveryTime;
import java.time.Duration;
import java.util.Optional;

/** The estimates of a restore's duration, for the status, the schedule and the progress. Pure. */
public final class RecoveryEstimate {
  /** The starts and stops of restic and mongod in a member's restore. */
  private static final Duration PROCESSES = Duration.ofSeconds(15);

  /** Creating volumes and pods, and forming the replica set. */
  private static final Duration PODS = Duration.ofSeconds(45);

  private RecoveryEstimate() {}

  /** The time to restore one member's volume; empty if the base backup's size is unknown. */
  public static Optional<Duration> ofVolume(Backups backups, RecoveryPlan plan) {
    RestoreRates rates = backups.rates();
    return Optional.of(PROCESSES.plus(rates.data(plan)).plus(rates.replay(plan)))
        .filter(_ -> plan.copy().bytes() > 0);
  }

  /**
   * The time until a restored set is healthy, with all that is archived.
   *
   * @param membersPerNode members restore at the same time, and those on one node share its
   *     processors, disk and network
   */
  public static Optional<RecoveryTime> ofSet(
      Backups backups, String set, int membersPerNode, RecoveryTarget target) {
    RestoreRates rates = backups.rates();
    return backups
        .newest(set)
        .filter(base -> base.bytes() > 0)
        .flatMap(base -> backups.plan(base, Limit.at(backups.reach(base))))
        .map(plan -> {
          Duration base = PODS.plus(PROCESSES).plus(rates.data(plan).multipliedBy(membersPerNode));
          return new RecoveryTime(
              base.plus(rates.replay(plan).multipliedBy(membersPerNode)),
              base,
              target.given(base),
              rates.areMeasuredFor(plan));
        });
  }
}
