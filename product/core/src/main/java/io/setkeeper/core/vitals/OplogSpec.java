package io.setkeeper.core.vitals;

import io.setkeeper.core.state.SizeText;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The declared settings of each member's oplog. A member keeps its own value of one that is empty.
 *
 * <p>They are not replicated and change no config, so each sidecar applies them to its own mongod,
 * without coordination. An oplog shrinks only to a size that the user has declared, and mongod
 * never deletes the entries that it needs for recovery. An oplog grows only into free space: all
 * members get the same writes, so a mistyped size would fill all disks at once.
 */
public record OplogSpec(Optional<Long> mebibytes, Optional<Duration> minRetention) {
  public static final OplogSpec NONE = new OplogSpec(Optional.empty(), Optional.empty());

  /** The smallest size that replSetResizeOplog accepts. */
  public static final long MIN_MEBIBYTES = 990;

  public boolean isEmpty() {
    return equals(NONE);
  }

  /** The settings that an oplog does not have yet. */
  public OplogSpec missingIn(OplogWindow oplog) {
    return new OplogSpec(
        mebibytes.filter(it -> it != oplog.maxBytes() >> 20),
        minRetention.filter(it -> !it.equals(oplog.minRetention())));
  }

  /**
   * Whether the oplog does not grow, or leaves a quarter of the free space even without
   * compression.
   */
  public boolean fits(OplogWindow oplog, DiskUse disk) {
    return mebibytes.orElse(0L) << 20
        <= Math.max(oplog.maxBytes(), oplog.usedBytes() + disk.freeBytes() / 4 * 3);
  }

  /** The settings to apply now. */
  public OplogSpec changeFor(OplogWindow oplog, DiskUse disk) {
    return new OplogSpec(mebibytes.filter(_ -> fits(oplog, disk)), minRetention).missingIn(oplog);
  }

  /** The settings for a sentence, such as {@code a size of 50 GiB}. */
  public String text() {
    return Stream.of(
            mebibytes.map(it -> "a size of " + SizeText.of(it << 20)),
            minRetention.map(it -> "a minimum retention of %dh".formatted(it.toHours())))
        .flatMap(Optional::stream)
        .collect(Collectors.joining(" and "));
  }
}
