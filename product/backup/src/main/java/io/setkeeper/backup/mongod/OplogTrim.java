package io.setkeeper.backup.mongod;

import com.mongodb.MongoException;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Sorts;
import io.setkeeper.backup.disk.DiskSpace;
import io.setkeeper.backup.oplog.Entries;
import io.setkeeper.core.backup.OplogLimit;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.system.Poll;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonTimestamp;
import org.bson.RawBsonDocument;
import org.bson.conversions.Bson;

/**
 * The removal of the entries that no recovery needs from the oplog in a base backup's files, while
 * a mongod that is in no set has them open. No other collection changes.
 *
 * <p>Why this is safe: the files have all writes up to their checkpoint, and a recovery applies the
 * entries after it. It reads earlier ones only for a transaction that was open at the checkpoint.
 * {@code config.transactions} names the first entry of each, and the parts of a large write without
 * a session directly follow each other. All of these stay, and so does the last entry. An index
 * build resumes from the catalog. A write that is retried after its entry is gone fails, as it does
 * when an oplog rolls over, and is never applied twice.
 */
final class OplogTrim {
  /** Selects the sessions in {@code config.transactions} whose transaction is open. */
  private static final Bson OPEN = Filters.in("state", "prepared", "inProgress");

  private static final String LOCAL = "local";
  private static final String OPLOG = "oplog.rs";
  private static final String SHORTER = "oplog.since";
  private static final String PARTIAL = "partialTxn";
  private static final int COMPACTIONS = 3;
  private static final Duration DROPPED = Duration.ofMinutes(2);

  /** Entries that stay may be written twice. They are at most this share of all, or few. */
  private static final int SHARE = 4;

  private static final long FEW = 64 * 1024 * 1024;

  private final CloneMongod mongod;
  private final MongoCollection<RawBsonDocument> entries;

  OplogTrim(CloneMongod mongod) {
    this.mongod = mongod;
    this.entries = mongod.client().getDatabase(LOCAL).getCollection(OPLOG, RawBsonDocument.class);
  }

  /** Whether a release can do it. 5.0 deletes nothing from an oplog. */
  static boolean isPossible(MongoVersion release) {
    return release.isSince(6, 0);
  }

  /** Whether the oplog's file is larger than the oplog's cap. Inserted entries ignore that. */
  static boolean exceedsCap(CloneMongod mongod) {
    BsonDocument stats = stats(mongod);
    return stats.getNumber("storageSize").longValue() > stats.getNumber("maxSize").longValue();
  }

  /** The oplog's cap, and the space for it on the volume of the files. */
  static OplogLimit limit(CloneMongod mongod, Path files) {
    BsonDocument stats = stats(mongod);
    long free = DiskSpace.ofProcess().whole().room(files);
    return new OplogLimit(
        stats.getNumber("maxSize").longValue() >> 20,
        (free + DiskSpace.used(files)) >> 20,
        (free + stats.getNumber("storageSize").longValue()) >> 20);
  }

  private static BsonDocument stats(CloneMongod mongod) {
    return mongod.run(LOCAL, new BsonDocument("collStats", new BsonString(OPLOG)));
  }

  /**
   * Removes the entries. Each release has one way that makes the file smaller: 8.0 does not compact
   * an oplog, and earlier releases abort when it is replaced (both measured).
   *
   * @param files the directory that the mongod has open
   * @param applied an entry that was applied and must stay
   */
  void run(MongoVersion release, Path files, Optional<BsonTimestamp> applied)
      throws InterruptedException {
    Optional<BsonTimestamp> first = firstNeeded(applied);
    if (first.isEmpty() || entries.find(Filters.lt("ts", first.get())).first() == null) {
      return;
    }
    if (release.isSince(8, 0)) {
      replace(first.get(), files);
    } else {
      deleteAndCompact(first.get(), release);
    }
  }

  /** Writes all entries into a new oplog, if they are few and the release can replace one. */
  void rewrite(MongoVersion release, Path files) throws InterruptedException {
    RawBsonDocument oldest = entries.find().first();
    if (oldest != null && release.isSince(8, 0)) {
      replace(oldest.getTimestamp("ts"), files);
    }
  }

  /**
   * Checks that a failed removal has not left its shorter oplog. mongod drops no oplog (measured).
   *
   * @param failure why the removal has failed
   * @throws BackupFailure if the files have two oplogs
   */
  void checkOneOplog(String failure) {
    try {
      if (mongod.client().getDatabase(LOCAL).listCollectionNames().into(new ArrayList<>()).stream()
          .anyMatch(name -> name.startsWith(SHORTER))) {
        throw new BackupFailure(
            "the oplog was not shortened, and the files have a second one: " + failure);
      }
    } catch (MongoException e) {
      throw new BackupFailure("the oplog was not shortened: " + failure, e);
    }
  }

  private Optional<BsonTimestamp> firstNeeded(Optional<BsonTimestamp> applied) {
    BsonTimestamp checkpoint = mongod.log().checkpoint();
    // An unstable checkpoint has no time, and contains everything that was applied.
    BsonTimestamp needed =
        applied
            .filter(it -> checkpoint.getValue() == 0 || it.compareTo(checkpoint) < 0)
            .orElse(checkpoint);
    for (BsonDocument session :
        mongod
            .client()
            .getDatabase("config")
            .getCollection("transactions", BsonDocument.class)
            .find(OPEN)) {
      BsonTimestamp start =
          session
              .getDocument("startOpTime", new BsonDocument())
              .getTimestamp("ts", new BsonTimestamp(0));
      needed = start.compareTo(needed) < 0 ? start : needed;
    }
    Optional<BsonTimestamp> first = Optional.empty();
    try (MongoCursor<RawBsonDocument> earlier =
        entries.find(Filters.lte("ts", needed)).sort(Sorts.descending("$natural")).cursor()) {
      while (earlier.hasNext()) {
        RawBsonDocument entry = earlier.next();
        if (first.isPresent() && !isPartial(entry)) {
          break;
        }
        first = Optional.of(entry.getTimestamp("ts"));
      }
    }
    return first;
  }

  static boolean hasOpenTransaction(CloneMongod alone) {
    return alone.collection("config", "transactions").find(OPEN).first() != null;
  }

  static boolean isPartial(RawBsonDocument entry) {
    return entry.getString("op").getValue().equals("c")
        && entry.getDocument("o").containsKey(PARTIAL);
  }

  private void replace(BsonTimestamp first, Path files) throws InterruptedException {
    BsonDocument stats = stats(mongod);
    long most = Math.max(FEW, stats.getNumber("size").longValue() / SHARE);
    long bytes = 0;
    long count = 0;
    for (RawBsonDocument entry : entries.find(Filters.gte("ts", first))) {
      bytes += Entries.size(entry);
      count++;
      // Only the real oplog takes an entry that is larger than the largest document.
      if (bytes > most || Entries.size(entry) > LocalOplog.LARGEST_INSERT) {
        return;
      }
    }
    // mongod treats each collection local.oplog.* as an oplog.
    String name = SHORTER + first.getValue();
    var _ =
        mongod.run(
            LOCAL,
            new BsonDocument("create", new BsonString(name))
                .append("capped", BsonBoolean.TRUE)
                .append("size", stats.getNumber("maxSize")));
    LocalOplog shorter = new LocalOplog(mongod, name);
    entries.find(Filters.gte("ts", first)).forEach(shorter::add);
    shorter.flush();
    MongoCollection<?> kept = mongod.client().getDatabase(LOCAL).getCollection(name);
    if (kept.countDocuments() != count) {
      throw new BackupFailure("the shorter oplog lacks entries");
    }
    var _ =
        mongod.run(
            "admin",
            new BsonDocument("renameCollection", new BsonString(LOCAL + "." + name))
                .append("to", new BsonString(LOCAL + "." + OPLOG))
                .append("dropTarget", BsonBoolean.TRUE));
    String table = stats.getDocument("wiredTiger").getString("uri").getValue();
    Path old = files.resolve(table.substring(table.lastIndexOf(':') + 1) + ".wt");
    // mongod deletes the file a moment after a checkpoint. If not, the base backup is only larger.
    Poll poll = Poll.of(Duration.ofMillis(200), DROPPED);
    do {
      checkpoint();
    } while (poll.pause() && Files.exists(old));
  }

  /** Deletes entries, and leaves the file at its size. */
  void deleteBefore(BsonTimestamp first, MongoVersion release) {
    if (release.isSince(7, 0)) {
      // A batch needs an _id, which entries do not have.
      var _ =
          mongod.run(
              "admin", BsonDocument.parse("{setParameter: 1, batchUserMultiDeletes: false}"));
    }
    var _ = entries.deleteMany(Filters.lt("ts", first));
  }

  private void deleteAndCompact(BsonTimestamp first, MongoVersion release) {
    deleteBefore(first, release);
    for (int i = 0; i < COMPACTIONS; i++) {
      checkpoint();
      var _ = mongod.run(LOCAL, new BsonDocument("compact", new BsonString(OPLOG)));
    }
  }

  private void checkpoint() {
    var _ = mongod.run("admin", new BsonDocument("fsync", new BsonInt32(1)));
  }
}
