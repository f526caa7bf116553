package io.setkeeper.repository.undo;

import java.util.Optional;
import java.util.function.Consumer;
import org.bson.BsonTimestamp;

/** The reader of the writes that a running replica set has got since an {@link Evidence} ended. */
final class OplogFollower {
  private final LiveOplog oplog;
  private final BsonTimestamp after;
  private final WriteReader reader;
  private Optional<BsonTimestamp> position;
  private BsonTimestamp from;

  /**
   * Creates a follower.
   *
   * @param start that of the event
   * @param known the last entry in the evidence; empty for a shard that was added after the event
   */
  OplogFollower(
      LiveOplog oplog,
      BsonTimestamp start,
      Optional<BsonTimestamp> known,
      Consumer<DocumentWrite> to) {
    BsonTimestamp end = known.orElse(start);
    this.oplog = oplog;
    this.after = end;
    this.position = known;
    // A transaction that was open there has earlier entries.
    this.from = WriteReader.shifted(end, -WriteReader.LEAD);
    this.reader =
        new WriteReader(
            oplog.collections(),
            write -> {
              if (write.at().compareTo(end) > 0) {
                to.accept(write);
              }
            });
  }

  void awaitMajority() throws InterruptedException {
    oplog.awaitMajority();
  }

  /** Passes on the writes that a majority has got since the last call. */
  void catchUp() throws InterruptedException {
    from =
        position.isPresent()
            ? oplog.resume(from, position.get(), reader)
            : oplog.read(from, after, reader);
    position = Optional.of(from);
  }
}
