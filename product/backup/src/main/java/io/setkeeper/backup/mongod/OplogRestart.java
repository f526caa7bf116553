package io.setkeeper.backup.mongod;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.ReplaceOptions;
import com.mongodb.client.model.Sorts;
import com.mongodb.client.model.Updates;
import io.setkeeper.backup.mongod.ServerLauncher.Access;
import io.setkeeper.backup.oplog.Entries;
import io.setkeeper.core.backup.FileOptions;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bson.BsonDateTime;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonString;
import org.bson.BsonTimestamp;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;

/**
 * The restart of a staged member's oplog at the time of an in-place restore's switch. MongoDB
 * refuses a resume token only if it names a missing event, or is older than the oplog. The token of
 * an idle consumer names no event, so the oplog must begin after the last token of the old set.
 *
 * <p>With L as the last restored entry (see {@link MemberRecovery}), and S as a no-op at that time:
 *
 * <pre>
 *   first member     L, the restore's own writes  →  S, the same writes with later times
 *   further members  L                            →  S
 * </pre>
 *
 * <p>Why this is safe:
 *
 * <ol>
 *   <li>No data changes. S has the term of L and the same time on all members, so it is their
 *       common point, and stands for the same data as L.
 *   <li>The files have an unstable checkpoint, which contains all entries. So mongod takes the end
 *       of the oplog as applied, and only the further members apply the moved writes.
 *   <li>No transaction is open, so nothing needs an earlier entry: see {@link OplogTrim}.
 *   <li>A mark names the common point and the end of the writes. It moves only when the new entries
 *       are durable, and the old ones are deleted after that. So a restart that was killed can be
 *       repeated, also with a later time.
 * </ol>
 *
 * @param program the mongod
 * @param files files that no mongod has open, and that have never been in service
 */
public record OplogRestart(Path program, Path files, FileOptions options, Supervision supervision) {
  private static final String LOCAL = "local";
  private static final String MARK = "setkeeper.restored";
  private static final String COMMON = "common";
  private static final String END = "end";

  private static final List<String> UNSTABLE_CHECKPOINT =
      List.of("--setParameter=recoverFromOplogAsStandalone=true", Replay.KEEP_UNCOMMITTED);

  /** Whether this release of mongod can restart an oplog. */
  public boolean isPossible() {
    return Versions.release(program).filter(OplogTrim::isPossible).isPresent();
  }

  /**
   * Does the slow part while the old set still runs.
   *
   * @param restored the last restored entry
   * @return the second of the oplog's last entry; empty if a transaction is open
   */
  public Optional<Long> prepare(OpTime restored) throws InterruptedException {
    new ShortOplog(program, files, supervision, options).make(Optional.of(restored));
    Optional<Long> end;
    boolean isStable;
    try (CloneMongod alone = open()) {
      // The base backup may have the mark of an earlier restore.
      alone.collection(LOCAL, MARK).deleteMany(Filters.empty());
      if (!OplogTrim.hasOpenTransaction(alone)) {
        mark(alone, Entries.timestamp(restored), newest(alone).getTimestamp("ts"));
      }
      end = markedEnd(alone);
      isStable = isStable(alone);
      alone.stop();
    }
    if (end.isPresent() && isStable) {
      takeUnstableCheckpoint();
    }
    return end;
  }

  /** What {@link #prepare} has returned. */
  public Optional<Long> prepared() throws InterruptedException {
    try (CloneMongod alone = open()) {
      Optional<Long> end = isStable(alone) ? Optional.empty() : markedEnd(alone);
      alone.stop();
      return end;
    }
  }

  private static Optional<Long> markedEnd(CloneMongod alone) {
    return Optional.ofNullable(alone.collection(LOCAL, MARK).find().first())
        .map(it -> Integer.toUnsignedLong(it.getTimestamp(END).getTime()));
  }

  private void takeUnstableCheckpoint() throws InterruptedException {
    List<String> arguments = new ArrayList<>(options.arguments());
    arguments.addAll(UNSTABLE_CHECKPOINT);
    int port = CloneMongod.freePort();
    try (CloneMongod recovered =
        CloneMongod.launch(
            program, files, port, arguments, CacheSize.SMALLEST, supervision, Access.KEY_ONLY)) {
      recovered.answering().stop();
    }
  }

  /**
   * Makes the oplog begin at a second.
   *
   * @throws BackupFailure if the files are not as {@link #prepare} or an earlier call left them
   */
  public void run(long second) throws InterruptedException {
    BsonTimestamp start = new BsonTimestamp((int) second, 1);
    try (CloneMongod alone = open()) {
      BsonDocument mark = alone.collection(LOCAL, MARK).find().first();
      if (mark == null
          || isStable(alone)
          || entries(alone).find(Filters.eq("ts", mark.get(COMMON))).first() == null) {
        throw new BackupFailure("the volume does not have the data that this restore has staged");
      }
      // These would make the next start read an entry that is gone, or drop the new ones.
      alone
          .collection(LOCAL, "replset.minvalid")
          .updateMany(Filters.empty(), Updates.unset("begin"));
      alone.collection(LOCAL, "replset.oplogTruncateAfterPoint").deleteMany(Filters.empty());
      if (!mark.getTimestamp(COMMON).equals(start)) {
        mark(alone, start, append(alone, mark, start));
      }
      new OplogTrim(alone).deleteBefore(start, Versions.release(program).orElseThrow());
      alone.stop();
    }
  }

  /** Appends what is missing of the marked entries at their new times, and returns the last. */
  private static BsonTimestamp append(CloneMongod alone, BsonDocument mark, BsonTimestamp start) {
    BsonTimestamp present = newest(alone).getTimestamp("ts");
    if (mark.getTimestamp(END).compareTo(start) >= 0 || present.getTime() > start.getTime()) {
      throw new BackupFailure("the oplog has entries after the time of the switch");
    }
    Map<BsonValue, BsonTimestamp> moved = new HashMap<>();
    LocalOplog oplog = new LocalOplog(alone);
    BsonTimestamp time = start;
    for (BsonDocument old :
        entries(alone)
            .find(
                Filters.and(
                    Filters.gte("ts", mark.get(COMMON)), Filters.lte("ts", mark.get(END))))) {
      time = new BsonTimestamp(start.getTime(), moved.size() + 1);
      BsonDocument entry = moved.isEmpty() ? noOp(old) : old;
      moved.put(old.getTimestamp("ts"), time);
      entry.remove("_id");
      entry.append("ts", time).append("wall", new BsonDateTime(start.getTime() * 1000L));
      if (entry.get("prevOpTime") instanceof BsonDocument previous) {
        previous.put("ts", moved.getOrDefault(previous.get("ts"), previous.getTimestamp("ts")));
      }
      if (time.compareTo(present) > 0) {
        oplog.add(new RawBsonDocument(entry, new BsonDocumentCodec()));
      }
    }
    oplog.flush();
    return time;
  }

  private static BsonDocument noOp(BsonDocument common) {
    return new BsonDocument("op", new BsonString("n"))
        .append("ns", new BsonString(""))
        .append("o", new BsonDocument("msg", new BsonString("restored in place")))
        .append("t", common.getInt64("t"))
        .append("v", new BsonInt64(2));
  }

  private static void mark(CloneMongod alone, BsonTimestamp common, BsonTimestamp end) {
    alone
        .collection(LOCAL, MARK)
        .replaceOne(
            Filters.empty(),
            new BsonDocument(COMMON, common).append(END, end),
            new ReplaceOptions().upsert(true));
  }

  private static boolean isStable(CloneMongod alone) {
    return alone.log().checkpoint().getValue() != 0;
  }

  private static BsonDocument newest(CloneMongod alone) {
    return Objects.requireNonNull(
        entries(alone).find().sort(Sorts.descending("$natural")).first(), "the oplog is empty");
  }

  private static MongoCollection<BsonDocument> entries(CloneMongod alone) {
    return alone.collection(LOCAL, "oplog.rs");
  }

  private CloneMongod open() throws InterruptedException {
    return CloneMongod.alone(program, files, options, supervision);
  }
}
