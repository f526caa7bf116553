package io.setkeeper.standin.replset;

import java.time.Instant;

/**
 * A member's replication position: the last operation applied and the last one on disk, with their
 * wall-clock times.
 */
public record Position(OpTime applied, Instant appliedWall, OpTime durable, Instant durableWall) {

  /** The position of a member that has no data or is unknown. */
  public static final Position NONE =
      new Position(OpTime.NONE, Instant.EPOCH, OpTime.NONE, Instant.EPOCH);
}
