package io.setkeeper.backup.oplog;

import io.setkeeper.core.state.OpTime;
import java.util.function.Consumer;
import org.bson.RawBsonDocument;

/** The entries that a restore applies to a base backup. */
public interface LaterEntries {
  /**
   * Reads the entries after a position, each one once and in order.
   *
   * @return the last entry that was read, or else the position
   */
  OpTime read(OpTime after, Consumer<RawBsonDocument> to) throws InterruptedException;
}
