package io.setkeeper.backup.agent;

import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.restore.SpaceWatch;
import io.setkeeper.backup.task.AbortedException;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.CopyPlan;
import io.setkeeper.repository.restic.SnapshotTransfer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The copying of a {@link CopyPlan}'s snapshots in batches, within the disk space that staging may
 * use.
 *
 * @param target such as "the second repository"
 * @param whileStaging runs every second with the size of a staged base backup, and may abort it
 */
public record SnapshotCopier(SnapshotTransfer transfer, String target, LongConsumer whileStaging) {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotCopier.class);
  private static final int BATCH = 100;

  /**
   * At most one batch of small snapshots, and one base backup or snapshot that has failed before.
   * That is retried alone, so that a damaged one blocks no other.
   */
  public static List<List<String>> batches(
      List<String> due, CopyPlan.Side from, Predicate<String> hasFailed) {
    Set<String> baseBackups = new HashSet<>(from.baseBackups());
    Predicate<String> isAlone = hasFailed.or(baseBackups::contains);
    List<String> small = new ArrayList<>();
    long bytes = 0;
    for (String id : due) {
      if (!isAlone.test(id) && small.size() < BATCH && bytes < SetArchive.SEGMENT_SIZE) {
        small.add(id);
        bytes += from.bytes(id);
      }
    }
    return Stream.of(small, due.stream().filter(isAlone).limit(1).toList())
        .filter(it -> !it.isEmpty())
        .toList();
  }

  /** Returns the reason for those of the snapshots that are still missing afterwards. */
  public String copy(List<String> ids, CopyPlan.Side from) throws InterruptedException {
    boolean isBaseBackup = from.baseBackups().containsAll(ids);

    try {
      if (transfer.isStaged()) {
        long bytes = ids.stream().mapToLong(from::bytes).sum();
        DiskSpace.ofProcess().check(transfer.directory(), bytes, "the copy to " + target);
        SpaceWatch.of("the copy to " + target, transfer.directory())
            .during(() -> transfer.copy(ids), () -> whileStaging.accept(isBaseBackup ? bytes : 0));
      } else {
        transfer.copy(ids);
      }
      if (isBaseBackup) {
        LOG.info("Copied a base backup to {}", target);
      }
      return "restic has skipped it";
    } catch (BackupFailure | AbortedException e) {
      transfer.clear();
      return String.valueOf(e.getMessage());
    } finally {
      if (isBaseBackup || DiskSpace.used(transfer.stagingDirectory()) > SetArchive.SEGMENT_SIZE) {
        transfer.clear();
      }
    }
  }
}
