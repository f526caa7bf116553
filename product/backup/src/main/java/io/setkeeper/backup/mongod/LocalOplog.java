package io.setkeeper.backup.mongod;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Sorts;
import io.setkeeper.backup.oplog.Entries;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.BackupLock;
import io.setkeeper.mongodb.Databases;
import io.setkeeper.repository.BackupFailure;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonTimestamp;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.conversions.Bson;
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

  /**
   * The collections that the next start may write to: those that an entry after the checkpoint
   * names, and MongoDB's own. A transaction that has begun earlier may write to any.
   */
  Predicate<Collections.Collection> writtenAfterCheckpoint() {
    BsonTimestamp checkpoint = mongod.log().checkpoint();
    Bson later = Filters.gt("ts", checkpoint);
    Bson commands = Filters.and(later, Filters.eq("op", "c"));
    Bson begunEarlier =
        Filters.and(
            commands,
            Filters.gt("prevOpTime.ts", new BsonTimestamp(0)),
            Filters.lte("prevOpTime.ts", checkpoint));
    if (checkpoint.getValue() == 0 || entries.find(begunEarlier).first() != null) {
      return _ -> true;
    }
    Set<BsonValue> uuids = entries.distinct("ui", later, BsonValue.class).into(new HashSet<>());
    entries.distinct("o.applyOps.ui", commands, BsonValue.class).into(uuids);
    return it -> !Databases.isOfUser(it.database()) || it.uuid().map(uuids::contains).orElse(true);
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
