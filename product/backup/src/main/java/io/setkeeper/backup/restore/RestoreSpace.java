package io.setkeeper.backup.restore;

import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.oplog.SegmentParts;
import io.setkeeper.backup.task.AbortedException;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.history.RecoveryPlan;
import io.setkeeper.repository.restic.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The check that a restore fits on a member's volume: the base backup, the oplog that is inserted
 * into it, and a journal. The oplog counts without compression, which leaves room for the data that
 * it adds.
 */
public final class RestoreSpace {
  /** The remedy for a refusal that rests on an estimate or on the reserve. */
  static final String TRY_ANYWAY =
      "To try it without this check, run the command with %s=true in its environment"
          .formatted(BackupSettings.ANYWAY);

  private static final long MEGABYTE = 1024 * 1024;

  private RestoreSpace() {}

  /**
   * Checks the space before a restore fetches anything.
   *
   * @param data the member's directory
   * @param work the directory for a part of the oplog
   * @throws AbortedException if one of them has too little
   */
  public static void check(FetchedBackup parts, DiskSpace space, Path data, Path work)
      throws IOException, InterruptedException {
    check(parts, parts.copyBytes(), space, data, work);
  }

  /** The same before it fetches this many bytes of the base backup. */
  static void check(FetchedBackup parts, long copy, DiskSpace space, Path data, Path work)
      throws IOException {
    long needed = needed(parts, copy);
    long free = space.room(data);
    if (needed > free) {
      throw new AbortedException(
          "the restore needs %d MB on the member's volume (%d MB for the base backup, %d MB for the oplog since), and %d MB are free. Restore to a larger volume (--storage SIZE), or choose a target time soon after a base backup. The oplog may need less space once it is compressed. %s"
              .formatted(
                  megabytes(needed),
                  megabytes(copy),
                  megabytes(parts.oplogBytes()),
                  free / MEGABYTE,
                  TRY_ANYWAY));
    }
    // A volume can be a directory on the node's disk, whose reserve counts then.
    try {
      space.check(work, parts.partBytes(), "the restore");
      if (isOneDisk(data, work)) {
        withoutLimit(space).check(work, needed + parts.partBytes(), "the restore");
      }
    } catch (BackupFailure e) {
      throw new AbortedException(e.getMessage() + ". " + TRY_ANYWAY);
    }
  }

  /** The bytes that a restore needs on the volume. */
  public static long needed(FetchedBackup parts) throws InterruptedException {
    return needed(parts, parts.copyBytes());
  }

  private static long needed(FetchedBackup parts, long copy) {
    return copy + parts.oplogBytes() + FetchedBackup.JOURNAL;
  }

  /** The bytes of the work directory that the restored files will leave free. */
  static long spare(FetchedBackup parts, long copy, DiskSpace space, Path data, Path work)
      throws IOException {
    long onDisk =
        withoutLimit(space).room(work) - (isOneDisk(data, work) ? needed(parts, copy) : 0);
    return Math.min(space.room(work), onDisk) - SpaceWatch.MARGIN;
  }

  /** The member's volume does not count against the pod's limit. */
  private static DiskSpace withoutLimit(DiskSpace space) {
    return new DiskSpace(space.work(), OptionalLong.empty(), space.isInContainer());
  }

  /** In a pod, each directory has a mount point of its own, so only the device tells. */
  static boolean isOneDisk(Path one, Path other) throws IOException {
    return Files.getAttribute(one, "unix:dev").equals(Files.getAttribute(other, "unix:dev"));
  }

  /**
   * Why a restore that a restore test has made does not fit on a volume; empty if it does. A replay
   * can need more than the estimate: {@code $out} has the old collection and the new one at once.
   *
   * @param peak the most bytes that its files had
   */
  public static Optional<String> obstacle(long second, long peak, long volume) {
    long needed = peak + SpaceWatch.MARGIN;
    return needed <= volume
        ? Optional.empty()
        : Optional.of(
            ("a restore to %s needs %d MB while it applies the oplog, and a member's volume has %d"
                    + " MB. Enlarge the volumes")
                .formatted(Instant.ofEpochSecond(second), megabytes(needed), volume / MEGABYTE));
  }

  /**
   * Why a second that is offered does not fit on an empty volume; empty if all do. The largest
   * restore from a base backup is that of the last second before the next one.
   *
   * @param own the backups of one replica set
   * @param volume the size of the volume in bytes
   */
  public static Optional<String> obstacle(
      Repository repository, Backups own, long volume, Path directory) throws InterruptedException {
    Set<String> ids = new HashSet<>();
    own.copies().forEach(copy -> ids.add(copy.id()));
    own.segments().forEach(segment -> ids.add(segment.id()));
    Map<String, Long> sizes = new HashMap<>(repository.contents().recordedSizes(ids));
    List<BaseBackup> copies = own.copies();
    for (int i = copies.size() - 1; i >= 0; i--) {
      BaseBackup copy = copies.get(i);
      Optional<RecoveryPlan> toNext =
          i + 1 < copies.size()
              ? own.plan(copy, Limit.at(copies.get(i + 1).at()))
              : Optional.empty();
      RecoveryPlan plan = toNext.or(() -> own.plan(copy, Limit.at(own.reach(copy)))).orElseThrow();
      long files = size(repository, sizes, copy.id());
      if (toNext.isPresent()) {
        files = Math.max(files, size(repository, sizes, copies.get(i + 1).id()));
      }
      long oplog = 0;
      for (OplogSegment segment : plan.segments()) {
        oplog += size(repository, sizes, segment.id());
      }
      if (files + oplog + FetchedBackup.JOURNAL > volume) {
        // The first and the last segment count only in part.
        oplog = new FetchedBackup(repository, plan, directory).oplogBytes();
      }
      if (files + oplog + FetchedBackup.JOURNAL > volume) {
        return Optional.of(
            "a restore to %s needs %d MB (%d MB of it for the oplog), and a member's volume has %d MB. Enlarge the volumes, or take base backups more often (the chart's backup.every)"
                .formatted(
                    Instant.ofEpochSecond(plan.limit().second()),
                    megabytes(files + oplog + FetchedBackup.JOURNAL),
                    megabytes(oplog),
                    volume / MEGABYTE));
      }
    }
    return Optional.empty();
  }

  private static long size(Repository repository, Map<String, Long> known, String id)
      throws InterruptedException {
    Long recorded = known.get(id);
    long bytes = recorded == null ? SegmentParts.bytes(repository.contents().files(id)) : recorded;
    known.put(id, bytes);
    return bytes;
  }

  private static long megabytes(long bytes) {
    return Math.ceilDiv(bytes, MEGABYTE);
  }
}
