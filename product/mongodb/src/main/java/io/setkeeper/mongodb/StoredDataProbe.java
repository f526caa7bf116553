package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.Replies;
import java.time.Duration;
import java.util.Optional;
import org.bson.BsonDocument;
import org.bson.BsonString;

/** The question to a mongod how much data it has, and how far back its oplog goes. */
final class StoredDataProbe {
  private StoredDataProbe() {}

  /** The answer; empty if there is none, for example because the user may not list databases. */
  static Optional<StoredData> ask(Commands mongod) {
    try {
      BsonDocument databases = mongod.ask("listDatabases");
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
    VolumeContents stored = new VolumeContents(mongod);
    long covered = stored.oplogEntry(1).secondsBehind(stored.written());
    return Duration.ofSeconds(covered * (full / size));
  }
}
