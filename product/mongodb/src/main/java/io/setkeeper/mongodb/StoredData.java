package io.setkeeper.mongodb;

import java.time.Duration;

/**
 * The data of a member, which another one copies in its initial sync.
 *
 * @param bytes the size of all databases on the volume, with the oplog
 * @param oplogWindow the time that the oplog covers when it is full, if the set is written to as
 *     until now; zero if that is not known
 */
public record StoredData(long bytes, Duration oplogWindow) {
  /** A cautious rate for a copy over the network that also builds the indexes. */
  private static final long BYTES_A_SECOND = 30L << 20;

  /** The data grows while it is copied, and mongod needs some space to work. */
  private static final double NEEDED = 1.2;

  /** The estimated duration of one member's initial sync. */
  public Duration initialSyncTime() {
    return Duration.ofSeconds(bytes / BYTES_A_SECOND).plusSeconds(30);
  }

  /** Whether a volume of this size has enough space for an initial sync. */
  public boolean fitsInto(long volumeBytes) {
    return bytes * NEEDED <= volumeBytes;
  }
}
