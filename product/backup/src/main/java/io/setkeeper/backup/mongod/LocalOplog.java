package io.setkeeper.backup.mongod;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Sorts;
import io.setkeeper.backup.oplog.Entries;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.BackupLock;
import io.setkeeper.repository.BackupFailure;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonTimestamp;
import org.bson.RawBsonDocument;
import org.bson.types.ObjectId;

/**
 * The oplog in a base backup's files, while a mongod that is in no set has them open. It applies
 * the entries at its next start as a member of a set. Used by one thread.
 */
final class LocalOplog {
  /** The size up to which an insert takes an entry, to which mongod adds an {@code _id}. */
  static final int LARGEST_INSERT = 16 * 1024 * 1024 - 32;

  private static final int BATCH = 10_000;
  private static final int BATCH_BYTES = 16 * 1024 * 1024;

  /** mongod deletes its journal only after a checkpoint, and makes one only once a minute. */
  private static final int CHECKPOINT_BYTES = 96 * 1024 * 1024;

  private static final String TRUNCATE = "oplogTruncateAfterPoint";

  private final CloneMongod mongod;
  private final MongoCollection<RawBsonDocument> entries;
  private final MongoCollection<BsonDocument> truncation;
  private final List<RawBsonDocument> batch = new ArrayList<>();
  private int bytes;
  private int journalled;

  LocalOplog(CloneMongod mongod) {
    this(mongod, "oplog.rs");
  }

  /** A collection that will take the place of the oplog. */
  LocalOplog(CloneMongod mongod, String name) {
    MongoDatabase local = mongod.client().getDatabase("local");
    this.mongod = mongod;
    this.entries =
        local
            .getCollection(name, RawBsonDocument.class)
            .withWriteConcern(WriteConcern.W1.withJournal(true));
    this.truncation = local.getCollection("replset." + TRUNCATE, BsonDocument.class);
  }

  /**
   * Prepares the oplog for more entries.
   *
   * @param copied the entry with which it must end
   * @throws BackupFailure if it ends with another one, or has holes
   */
  void open(OpTime copied) {
    // mongod would drop every entry after this point, without an error (measured).
    // A primary always has one. Its lock has waited for all writes, so its oplog has no holes.
    boolean ofPrimary = new BackupLock(mongod::run).wasOnPrimary();
    for (BsonDocument point : truncation.find()) {
      if (!ofPrimary
          && !point.getTimestamp(TRUNCATE, new BsonTimestamp(0)).equals(new BsonTimestamp(0))) {
        throw new BackupFailure("the files were copied while entries were being written");
      }
    }
    truncation.deleteMany(new BsonDocument());
    RawBsonDocument last = entries.find().sort(Sorts.descending("$natural")).first();
    if (last == null || !Entries.position(last).equals(copied)) {
      throw new BackupFailure(
          "the files end with the entry of %s, not with that of %s"
              .formatted(
                  last == null ? "no time" : Entries.position(last).words(), copied.words()));
    }
  }

  /** The number of entries that the data files don't reflect yet. */
  long countAfterCheckpoint() {
    BsonTimestamp checkpoint = mongod.log().checkpoint();
    return checkpoint.getValue() == 0 ? 0 : entries.countDocuments(Filters.gt("ts", checkpoint));
  }

  /** The collections that those entries write to. A query does not find the added ones. */
  WrittenCollections writtenAfterCheckpoint() {
    BsonTimestamp checkpoint = mongod.log().checkpoint();
    if (checkpoint.getValue() == 0 || OplogTrim.hasOpenTransaction(mongod)) {
      return WrittenCollections.any();
    }
    WrittenCollections written = new WrittenCollections(checkpoint);
    entries.find(Filters.gt("ts", checkpoint)).forEach(written::add);
    return written;
  }

  /** Adds an entry. It is in the files after {@link #flush}. */
  void add(RawBsonDocument entry) {
    int size = Entries.size(entry);
    if (size > LARGEST_INSERT) {
      flush();
      addLarge(entry);
      journalled += size;
      return;
    }
    if (batch.size() == BATCH || bytes + size > BATCH_BYTES) {
      flush();
    }
    batch.add(entry);
    bytes += size;
  }

  /** Writes the entries that were added. */
  void flush() {
    if (!batch.isEmpty()) {
      entries.insertMany(batch);
      batch.clear();
      journalled += bytes;
      bytes = 0;
    }
    if (journalled >= CHECKPOINT_BYTES) {
      var _ = mongod.run("admin", new BsonDocument("fsync", new BsonInt32(1)));
      journalled = 0;
    }
  }

  /**
   * Adds an entry that is larger than the largest document, which an insert refuses. Without {@code
   * allowAtomic: false}, mongod aborts (measured).
   */
  private void addLarge(RawBsonDocument entry) {
    BsonDocument insert =
        new BsonDocument("op", new BsonString("i"))
            .append("ns", new BsonString("local.oplog.rs"))
            .append("o", entry.containsKey("_id") ? entry : withId(entry));
    mongod.run(
        "admin",
        new BsonDocument("applyOps", new BsonArray(List.of(insert)))
            .append("allowAtomic", BsonBoolean.FALSE));
  }

  /** The same bytes, with an {@code _id} before them. */
  static RawBsonDocument withId(RawBsonDocument entry) {
    ByteBuffer old = entry.getByteBuffer().asNIO().order(ByteOrder.LITTLE_ENDIAN);
    byte[] name = "\u0007_id\0".getBytes(StandardCharsets.US_ASCII);
    byte[] id = new ObjectId().toByteArray();
    int length = old.remaining() + name.length + id.length;
    old.getInt();
    return new RawBsonDocument(
        ByteBuffer.allocate(length)
            .order(ByteOrder.LITTLE_ENDIAN)
            .putInt(length)
            .put(name)
            .put(id)
            .put(old)
            .array());
  }
}
