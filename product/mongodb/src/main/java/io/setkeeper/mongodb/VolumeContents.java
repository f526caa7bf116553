package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Replies;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/** The contents of a mongod's volume, as far as they can be read without a set. */
record VolumeContents(Commands commands) {
  /** The databases that every mongod creates itself. */
  private static final Set<String> OWN_DATABASES = Set.of("admin", "config", "local");

  /** The config in {@code local.system.replset}, with everything that replSetGetConfig hides. */
  Optional<BsonDocument> config() {
    return first(new BsonDocument("find", new BsonString("system.replset")));
  }

  /** The optime of the last entry in the oplog; {@link OpTime#NONE} if there is none. */
  OpTime written() {
    return oplogEntry(-1);
  }

  /** The oldest entry of the oplog for the order 1, and the newest one for -1. */
  OpTime oplogEntry(int order) {
    BsonDocument sort = new BsonDocument("$natural", new BsonInt32(order));
    return first(new BsonDocument("find", new BsonString("oplog.rs")).append("sort", sort))
        .map(Replies::opTime)
        .orElse(OpTime.NONE);
  }

  /**
   * Whether there are only the databases that every mongod has; empty if the mongod does not show
   * that.
   *
   * <p>serverStatus comes first. Before the initiation, a real mongod answers it (recorded:
   * uninitiated), but refuses listDatabases (source: list_databases.cpp, maintenanceOk; 13436).
   */
  Optional<Boolean> empty() {
    return unlessRefused(this::catalogIsEmpty).or(() -> unlessRefused(this::databasesAreEmpty));
  }

  /**
   * The result of a request; empty if the server refuses it.
   *
   * @throws MongoException if the server does not answer at all
   */
  static <T> Optional<T> unlessRefused(Supplier<Optional<T>> question) {
    try {
      return question.get();
    } catch (MongoException e) {
      if (Failures.answered(e)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private Optional<BsonDocument> first(BsonDocument find) {
    find.append("limit", new BsonInt32(1)).append("singleBatch", BsonBoolean.TRUE);
    BsonDocument cursor = commands.ask("local", find).getDocument("cursor");
    return Replies.documents(cursor, "firstBatch").findFirst();
  }

  private Optional<Boolean> catalogIsEmpty() {
    BsonDocument ask = new BsonDocument("serverStatus", new BsonInt32(1));
    Set.of("metrics", "wiredTiger", "tcmalloc", "locks", "network", "opcounters")
        .forEach(section -> ask.append(section, new BsonInt32(0)));
    return Replies.document(commands.ask("admin", ask), "catalogStats")
        .filter(stats -> stats.containsKey("internalCollections"))
        .map(stats ->
            Replies.integer(stats, "collections", 0)
                    + Replies.integer(stats, "timeseries", 0)
                    + Replies.integer(stats, "views", 0)
                == 0);
  }

  private Optional<Boolean> databasesAreEmpty() {
    BsonDocument ask =
        new BsonDocument("listDatabases", new BsonInt32(1)).append("nameOnly", BsonBoolean.TRUE);
    return Optional.of(
        Replies.documents(commands.ask("admin", ask), "databases")
            .map(database -> database.getString("name").getValue())
            .allMatch(OWN_DATABASES::contains));
  }
}
