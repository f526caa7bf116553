package io.setkeeper.restore.common;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.StepResult;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.repository.sharding.ClusterBackups;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The choice of the point to restore, and the wait until it is archived. */
public final class TargetTime {
  private static final Duration ARCHIVE_INTERVAL = Duration.ofSeconds(1);

  /** A request is repeated, because the primary may change, or its clock may be behind. */
  private static final Duration REQUEST_INTERVAL = Duration.ofSeconds(10);

  private final RestoreSource source;
  private final RestoreRequest request;
  private final Clock clock;
  private final Instant asked;
  private boolean isWaiting;
  private Instant nextRequest = Instant.MIN;

  /**
   * A point to restore.
   *
   * @param isArchived if not, the point can be planned, but not restored yet
   * @param topology that of a sharded cluster
   * @param notes what the user must know about the replica set that the target means
   */
  public record Choice(
      RestorePoint point,
      boolean isArchived,
      Optional<Topology> topology,
      List<StepReason> notes) {}

  /**
   * @param clock has the user's time zone
   */
  public TargetTime(RestoreSource source, RestoreRequest request, Clock clock) {
    this.source = source;
    this.request = request;
    this.clock = clock;
    this.asked = clock.instant();
  }

  /**
   * Reads the archive, and chooses the point.
   *
   * @throws BlockedException if the target can't be restored
   */
  public Choice choose() {
    Instant now = clock.instant();
    RestoreSource.Archive archive = source.archive();
    if (request.to() instanceof RestoreTarget.Latest && !archive.silent().isEmpty()) {
      throw new BlockedException(RestoreReason.LATEST_UNKNOWN.with(archive.silent()));
    }
    RestoreWindows windows = new RestoreWindows(archive, asked, now, zone());
    List<StepReason> notes = windows.whichSet(request).stream().toList();
    Optional<RestorePoint> archived = windows.choose(request.to());
    return new Choice(
        archived.orElse(RestorePoint.of(request.to(), asked)),
        archived.isPresent(),
        archive.cluster().map(ClusterBackups::topology),
        notes);
  }

  /** The first step of a restore. {@link RestoreWindows} limits the wait. */
  public StepResult whenArchived(Function<Choice, StepResult> start) {
    Choice choice = choose();
    if (choice.isArchived()) {
      return start.apply(choice);
    }
    // A second is complete once an entry of a later one is archived.
    Instant now = clock.instant();
    if (now.getEpochSecond() > choice.point().second().getEpochSecond()
        && now.isAfter(nextRequest)) {
      source.requestArchive();
      nextRequest = clock.instant().plus(REQUEST_INTERVAL);
    }
    List<StepReason> log = isWaiting ? List.of() : List.of(RestoreReason.ARCHIVE_PENDING.with());
    isWaiting = true;
    return new StepResult.Running(log, ARCHIVE_INTERVAL);
  }

  /** A point as text for the user. */
  public String words(RestorePoint point) {
    return new ReportText(clock.instant(), zone()).words(point.limit());
  }

  /** When the user asked for the restore. */
  public Instant asked() {
    return asked;
  }

  public ZoneId zone() {
    return clock.getZone();
  }
}
