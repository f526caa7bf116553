package io.setkeeper.core.vitals;

import java.time.Duration;

/**
 * The period that a member's oplog covers. A member that is unavailable for longer needs an initial
 * sync.
 *
 * @param span the time between the oldest and the newest entry
 * @param maxBytes the size above which mongod deletes the oldest entries
 * @param minRetention the age below which it keeps them regardless of the size
 */
public record OplogWindow(Duration span, long usedBytes, long maxBytes, Duration minRetention) {
  /** The window that lets a member be repaired within a working day. */
  public static final Duration ENOUGH = Duration.ofHours(8);

  /** Whether the window has stopped growing. Until then, it only shows the age of the oplog. */
  public boolean isFull() {
    return usedBytes >= maxBytes * 0.9 && span.compareTo(minRetention) >= 0;
  }

  public boolean isShort() {
    return isFull() && span.compareTo(ENOUGH) < 0;
  }

  /** The size that would cover a window at the rate of the present entries. */
  public long bytesFor(Duration window) {
    return (long) ((double) usedBytes * window.toSeconds() / Math.max(1, span.toSeconds()));
  }
}
