package io.setkeeper.repository.undo;

import java.util.function.Consumer;
import org.bson.BsonTimestamp;
import org.bson.RawBsonDocument;

/** The majority-committed oplog of one replica set. */
public interface CommittedOplog {
  /** The name of a shard's replica set; empty outside a sharded cluster. */
  String name();

  /**
   * Passes on the entries from a time on, as far as there are any, and returns the timestamp of the
   * newest. It may leave out those of other collections, and may repeat some.
   *
   * @param needed the time from which none may be missing
   * @throws PastUnavailable if some are
   */
  BsonTimestamp read(BsonTimestamp from, BsonTimestamp needed, Consumer<RawBsonDocument> to)
      throws InterruptedException;
}
