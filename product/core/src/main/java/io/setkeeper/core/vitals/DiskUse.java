package io.setkeeper.core.vitals;

import java.time.Duration;
import java.util.Optional;

/**
 * The use of the file system that holds a mongod's data.
 *
 * @param usedBytes everything that is not available to mongod, including reserved blocks
 * @param totalBytes greater than zero
 */
public record DiskUse(long usedBytes, long totalBytes) {
  public long freeBytes() {
    return Math.max(0, totalBytes - usedBytes);
  }

  /** The used share, from 0 to 1. */
  public double fraction() {
    return (double) usedBytes / totalBytes;
  }

  /**
   * Whether the file system is much larger than the PVC's capacity. The volume is then a directory
   * on a disk that others use too, as with hostPath, and expanding the PVC adds no space.
   */
  public boolean isShared(long capacityBytes) {
    return totalBytes > capacityBytes * 1.5;
  }

  /** The time until no space is left; empty if the use does not grow. */
  public Optional<Duration> untilFull(long bytesPerDay) {
    return bytesPerDay <= 0
        ? Optional.empty()
        : Optional.of(
            Duration.ofSeconds(
                (long) ((double) freeBytes() / bytesPerDay * Duration.ofDays(1).toSeconds())));
  }
}
