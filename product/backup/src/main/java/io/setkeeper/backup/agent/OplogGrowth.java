package io.setkeeper.backup.agent;

import io.setkeeper.backup.restore.FetchedBackup;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.history.OplogSegment;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * The check whether the oplog since the last base backup calls for another one. A restore needs
 * both on a member's volume, and an import or a chunk migration can write more oplog in a day than
 * fits. A base backup is due at half of the free space, which leaves the other half for the time
 * until it is taken. Used by one thread.
 */
final class OplogGrowth {
  private static final Duration BETWEEN_LISTINGS = Duration.ofMinutes(1);

  /** The limit is at least this part of the volume, or a full one would be backed up constantly. */
  private static final int LEAST_PERCENT = 5;

  /** The reader of the sizes of snapshots, by ID. */
  interface Sizes {
    Map<String, Long> of(Set<String> ids) throws InterruptedException;
  }

  private final Sizes sizes;
  private final LongSupplier volume;
  private final LongSupplier files;
  private Set<String> measured = Set.of();
  private Instant listed = Instant.EPOCH;
  private Map<String, Long> known = Map.of();
  private long limit;

  /** Takes the sizes in bytes of the member's volume and of its files. */
  OplogGrowth(Sizes sizes, LongSupplier volume, LongSupplier files) {
    this.sizes = sizes;
    this.volume = volume;
    this.files = files;
  }

  /** Why a base backup is due; empty if it is not. */
  Optional<String> why(Backups backups, String set, Instant now) throws InterruptedException {
    // The newest segment is replaced by each save, and would need a listing each time.
    Set<String> finished =
        backups
            .newest(set)
            .flatMap(base -> backups.plan(base, Limit.at(backups.reach(base))))
            .stream()
            .flatMap(plan -> plan.segments().reversed().stream().skip(1))
            .map(OplogSegment::id)
            .collect(Collectors.toSet());
    if (!measured.containsAll(finished) && listed.plus(BETWEEN_LISTINGS).isBefore(now)) {
      listed = now;
      measure(finished);
    }
    long bytes = finished.stream().mapToLong(id -> known.getOrDefault(id, 0L)).sum();
    return bytes > limit
        ? Optional.of(
            "the %d MB of oplog since the last one would soon not fit on the volume of a restore"
                .formatted(bytes >> 20))
        : Optional.empty();
  }

  private void measure(Set<String> segments) throws InterruptedException {
    try {
      long total = volume.getAsLong();
      limit =
          Math.max(
              (total - files.getAsLong() - FetchedBackup.JOURNAL) / 2, total / 100 * LEAST_PERCENT);
      known = sizes.of(segments);
      measured = segments;
    } catch (BackupFailure reportedByTheArchiver) {
      // The next listing follows in a minute.
    }
  }
}
