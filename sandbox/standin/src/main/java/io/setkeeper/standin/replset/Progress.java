package io.setkeeper.standin.replset;

import de.bwaldvogel.mongo.bson.BsonTimestamp;
import java.time.Instant;
import java.util.Optional;

/**
 * This member's own position, and what it knows about the set's position.
 *
 * @param own what this member has applied and has on disk
 * @param committed the newest write that a majority has
 * @param committedWall the wall-clock time of that write
 * @param majorityRead the position that majority reads see; empty while there is no such snapshot,
 *     which is so shortly after a start or a forced reconfig
 * @param stable the timestamp that a restart would recover to
 */
public record Progress(
    Position own,
    OpTime committed,
    Instant committedWall,
    Optional<OpTime> majorityRead,
    BsonTimestamp stable) {

  /** The progress of a member that has no data yet. */
  public static final Progress NONE =
      new Progress(
          Position.NONE, OpTime.NONE, Instant.EPOCH, Optional.empty(), new BsonTimestamp(0L));
}
