package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.core.state.OpTime;
import java.time.Duration;
import java.util.Optional;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/** The question to a mongod how much data it has, and how far back its oplog goes. */
final class StoredDataProbe {
  private StoredDataProbe() {}

  /** The answer; empty if there is none, for example because the login may not list databases. */
  static Optional<StoredData> ask(Commands mongod) {
    try {
      BsonDocument databases =
          mongod.ask("admin", new BsonDocument("listDatabases", new BsonInt32(1)));
      return Optional.of(
              new StoredData(Replies.integer(databases, "totalSize", 0), oplogWindow(mongod)))
          .filter(data -> data.bytes() > 0);
    } catch (MongoException e) {
      return Optional.empty();
    }
  }

  private static Duration oplogWindow(Commands mongod) {
    BsonDocument stats =
        mongod.ask("local", new BsonDocument("collStats", new BsonString("oplog.rs")));
    long size = Math.max(1, Replies.integer(stats, "size", 1));
    long full = Math.max(size, Replies.integer(stats, "maxSize", 1));
    long covered = entry(mongod, 1).secondsBehind(entry(mongod, -1));
    return Duration.ofSeconds(covered * (full / size));
  }

  /** The first or the last entry of the oplog. */
  private static OpTime entry(Commands mongod, int order) {
    BsonDocument find =
        new BsonDocument("find", new BsonString("oplog.rs"))
            .append("sort", new BsonDocument("$natural", new BsonInt32(order)))
            .append("limit", new BsonInt32(1))
            .append("singleBatch", BsonBoolean.TRUE);
    return Replies.documents(mongod.ask("local", find).getDocument("cursor"), "firstBatch")
        .findFirst()
        .map(Replies::opTime)
        .orElse(OpTime.NONE);
  }
}
