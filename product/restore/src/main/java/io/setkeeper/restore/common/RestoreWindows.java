package io.setkeeper.restore.common;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.report.HistoryChoice;
import io.setkeeper.repository.report.ReplicaSetLineage;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.repository.sharding.ClusterBackups;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/**
 * The choice of the second to restore, before anything is created. Pure.
 *
 * @param asked when the user asked for the restore
 */
record RestoreWindows(RestoreSource.Archive archive, Instant asked, Instant now, ZoneId zone) {
  /** The oplog is archived every minute, so a recent second may take as long to get there. */
  private static final Duration ARCHIVED_WITHIN = Duration.ofMinutes(3);

  /**
   * The second; empty while it is on its way into the archive.
   *
   * @throws BlockedException if the repository lacks it, or it could mean two replica sets
   */
  public Optional<RestorePoint> choose(RestoreTarget target) {
    Optional<HistoryChoice> doubt = target.bound().flatMap(this::doubt);
    if (doubt.isPresent()) {
      throw new BlockedException(
          RestoreReason.YOUNG_SET.with(doubt.get().problem(), doubt.get().choice()));
    }
    return archive.cluster().isPresent()
        ? inCluster(target, archive.cluster().get())
        : inWindows(target);
  }

  private Optional<HistoryChoice> doubt(Limit target) {
    return HistoryChoice.of(
        target,
        archive.windows(),
        archive.unclear(),
        archive.cluster().isPresent(),
        new ReportText(now, zone));
  }

  private Optional<RestorePoint> inCluster(RestoreTarget target, ClusterBackups backups) {
    Instant second = target.second().orElse(asked);
    ReportText text = new ReportText(now, zone);
    BlockedException refusal =
        new BlockedException(
            RestoreReason.OUTSIDE_CLUSTER.with(
                backups.refusal(second, text), backups.instead(second, text)));
    if (target.second().isPresent() && backups.change(second.getEpochSecond()).isPresent()) {
      throw refusal;
    }
    if (target.second().isPresent() && mayBeUnreported(backups, second.getEpochSecond())) {
      return Optional.of(RestorePoint.of(target, asked));
    }
    // In a new cluster, one set's archive can still end before another one's first base backup.
    if (archive.windows().isEmpty()
        && mayStillArrive(second)
        && backups.hasBaseBackupsFor(second.getEpochSecond())) {
      return Optional.empty();
    }
    try {
      return inWindows(target);
    } catch (BlockedException outside) {
      refusal.addSuppressed(outside);
      throw refusal;
    }
  }

  /** A full report lacks the oldest windows. The restoring pods find out. */
  private static boolean mayBeUnreported(ClusterBackups backups, long second) {
    return !backups.topology().shardsAt(second).isEmpty()
        && backups.sets().values().stream()
            .map(ClusterBackups.Saved::windows)
            .anyMatch(it -> it.size() == BackupReport.MOST && second < it.getFirst().from());
  }

  private Optional<RestorePoint> inWindows(RestoreTarget target) {
    return target instanceof RestoreTarget.Latest
        ? latest()
        : exact(RestorePoint.of(target, asked));
  }

  /**
   * What the user must know about the replica set that a target means.
   *
   * @throws BlockedException if the user must choose one
   */
  public Optional<StepReason> whichSet(RestoreRequest request) {
    ReportText text = new ReportText(now, zone);
    Optional<ReplicaSetLineage> sets =
        archive.succession().filter(_ -> request.to() instanceof RestoreTarget.Latest);
    if (sets.isPresent() && sets.get().isYoung(now)) {
      throw new BlockedException(
          RestoreReason.YOUNG_SET.with(
              sets.get().problem(text), sets.get().choice(text, request.readOnly())));
    }
    return sets.map(it -> RestoreReason.NEWEST_SET.with(it.note(text, request.readOnly())));
  }

  private Optional<RestorePoint> exact(RestorePoint point) {
    Instant second = point.second();
    if (!decides(second)
        || HistoryChoice.isChosen(point.limit(), archive.unclear())
        || archive.windows().stream().anyMatch(window -> window.has(second.getEpochSecond()))) {
      return Optional.of(point);
    }
    if (isOnItsWay(second)) {
      return Optional.empty();
    }
    throw outside(new ReportText(now, zone).words(point.limit()));
  }

  /**
   * While the archive grows, the restore has every write from before the user asked for it.
   * Otherwise the newest report may have gone with its pod, and only the repository knows its end.
   */
  private Optional<RestorePoint> latest() {
    Instant wanted = Instant.ofEpochSecond(asked.getEpochSecond());
    if (archive.windows().isEmpty()) {
      if (archive.isComplete()) {
        throw outside("the latest restorable time");
      }
      return Optional.of(new RestorePoint(wanted, Optional.of(asked)));
    }
    Instant end = Instant.ofEpochSecond(archive.windows().getLast().to());
    if (isOnItsWay(wanted) && end.plus(ARCHIVED_WITHIN).isAfter(now)) {
      return Optional.empty();
    }
    return Optional.of(
        new RestorePoint(
            end, Optional.of(asked).filter(_ -> !archive.isComplete() && end.isBefore(wanted))));
  }

  /** Without a primary no process reports, and a report may lack the oldest seconds. */
  private boolean decides(Instant second) {
    return archive.isComplete()
        || new BackupReport(now, archive.windows(), Optional.empty(), Optional.empty(), "")
            .decides(second.getEpochSecond());
  }

  private boolean isOnItsWay(Instant second) {
    return mayStillArrive(second)
        && !archive.windows().isEmpty()
        && second.getEpochSecond() > archive.windows().getLast().to();
  }

  private boolean mayStillArrive(Instant second) {
    return archive.mayGrow() && !second.isAfter(now) && second.plus(ARCHIVED_WITHIN).isAfter(now);
  }

  private BlockedException outside(String time) {
    return new BlockedException(
        RestoreReason.OUTSIDE_WINDOWS.with(
            time, new ReportText(now, zone).instead(archive.windows())));
  }
}
