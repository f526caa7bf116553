package io.setkeeper.backup.mongod;

import java.util.Optional;

/**
 * The size of the cache of a mongod on copied files. Pure.
 *
 * <p>One write may use only a part of the cache, and a replay repeats a larger write for ever
 * (measured on 8.0).
 */
public record CacheSize(long megabytes) {
  /** The smallest that mongod takes. */
  public static final CacheSize SMALLEST = new CacheSize(256);

  private static final int GROWTH = 4;

  /** The memory of this process and of restic, in MB. */
  private static final long BESIDE = 512;

  /** The largest size for this many MB of memory. mongod needs about as much again as its cache. */
  static CacheSize within(long memory) {
    return new CacheSize(Math.max(SMALLEST.megabytes, (memory - BESIDE) / 2));
  }

  /**
   * The next size to try; empty if the memory allows none.
   *
   * @param memory the container's memory limit in MB, or the machine's memory
   */
  Optional<CacheSize> larger(long memory) {
    long next = Math.min(megabytes * GROWTH, within(memory).megabytes);
    return next > megabytes ? Optional.of(new CacheSize(next)) : Optional.empty();
  }

  /** What to say if this size is too small, and there is no larger one. */
  String tooSmall(long memory) {
    return ("a write in the oplog is too large for a cache of %d MB, and the memory limit of %d MB"
            + " allows no larger one. Raise the memory limit of the container backup to %d MB or"
            + " more (the chart's backup.resources)")
        .formatted(megabytes, memory, 2 * GROWTH * megabytes + BESIDE);
  }

  public String option() {
    return "--wiredTigerCacheSizeGB=" + megabytes / 1024.0;
  }
}
