package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.vitals.OplogSpec;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Replies;
import io.setkeeper.mongodb.vitals.VitalsProbe;
import java.util.List;
import java.util.Optional;
import org.bson.BsonDocument;
import org.bson.BsonDouble;
import org.bson.BsonInt32;
import org.bson.BsonTimestamp;

/** The commands that read one member's oplog, and change its settings. */
public record OplogCommands(Commands mongod) {
  private static final BsonDocument LOCK_STATE =
      BsonDocument.parse("{currentOp: 1, op: 'none', active: true}");

  public VitalsProbe vitals() {
    return new VitalsProbe(mongod);
  }

  /**
   * Applies the settings, unless the member is locked, as during a base backup: the command would
   * wait for the lock.
   */
  public Outcome resize(OplogSpec spec) {
    BsonDocument command = new BsonDocument("replSetResizeOplog", new BsonInt32(1));
    spec.mebibytes().ifPresent(it -> command.put("size", new BsonDouble(it.doubleValue())));
    spec.minRetention()
        .ifPresent(it -> command.put("minRetentionHours", new BsonDouble((double) it.toHours())));
    try {
      if (Replies.flag(mongod.askRaw("admin", LOCK_STATE), "fsyncLock")) {
        return new Outcome.Stale("the member is locked");
      }
      // The short time limit of ask also bounds how long others queue behind this command's lock.
      var _ = mongod.ask("admin", command);
      return new Outcome.Done();
    } catch (MongoException e) {
      return Failures.outcome(e);
    }
  }

  /** The oldest entry; empty without an answer. */
  public Optional<OpTime> oldest() {
    BsonDocument find =
        BsonDocument.parse(
            "{find: 'oplog.rs', sort: {$natural: 1}, limit: 1, projection: {ts: 1, t: 1}}");
    try {
      BsonDocument cursor = mongod.ask("local", find).getDocument("cursor");
      return Replies.documents(cursor, "firstBatch").findFirst().map(Replies::opTime);
    } catch (MongoException _) {
      return Optional.empty();
    }
  }

  /**
   * The next entries from a timestamp on; empty without an answer. A removed member gives them too,
   * though it refuses to read other data (measured).
   */
  public Optional<List<ExportedEntry>> entriesFrom(OpTime first) {
    BsonTimestamp from = new BsonTimestamp((int) first.seconds(), (int) first.increment());
    BsonDocument find =
        BsonDocument.parse("{find: 'oplog.rs', batchSize: 2000, singleBatch: true}")
            .append("filter", new BsonDocument("ts", new BsonDocument("$gte", from)));
    try {
      BsonDocument cursor = mongod.execute("local", find).getDocument("cursor");
      return Optional.of(Replies.documents(cursor, "firstBatch").map(ExportedEntry::of).toList());
    } catch (MongoException _) {
      return Optional.empty();
    }
  }
}
