package io.setkeeper.mongodb.connection;

import com.mongodb.MongoException;
import io.setkeeper.core.decision.Outcome;
import java.util.function.Consumer;
import java.util.function.Function;
import org.bson.BsonDocument;
import org.bson.BsonInt32;

/** The command interface of one mongod. */
public interface Commands {
  /**
   * Sends a command that is answered at once.
   *
   * @throws MongoException if it is refused or not answered in time
   */
  BsonDocument ask(String database, BsonDocument command);

  /** As {@link #ask}, for a large reply: only the fields that the caller reads are decoded. */
  default BsonDocument askRaw(String database, BsonDocument command) {
    return ask(database, command);
  }

  /**
   * Passes on the name of each matching collection of a database. By default, all must fit into one
   * reply.
   *
   * @throws MongoException if the list is refused or incomplete
   */
  default void forEachCollection(String database, BsonDocument filter, Consumer<String> action) {
    new Queries(this)
        .collections(database, filter)
        .forEach(it -> action.accept(Queries.text(it, "name")));
  }

  /** Sends such a command without arguments to the database admin. */
  default BsonDocument ask(String command) {
    return ask("admin", new BsonDocument(command, new BsonInt32(1)));
  }

  /**
   * Sends a command that changes something. It may take as long as its own time-out says.
   *
   * @throws MongoException if it is refused or not answered in time
   */
  BsonDocument execute(String database, BsonDocument command);

  /** Sends such a command to the database admin, and waits as long as the connection lasts. */
  default BsonDocument await(BsonDocument command) {
    return execute("admin", command);
  }

  /** Sends such a command to the database admin. The function says what a failure means. */
  default Outcome attempt(BsonDocument command, Function<MongoException, Outcome> failure) {
    try {
      execute("admin", command);
      return new Outcome.Done();
    } catch (MongoException e) {
      return failure.apply(e);
    }
  }

  /**
   * Whether commands are sent without authentication, under the localhost exception, because the
   * mongod does not know the user. It has no user at all then.
   */
  default boolean isGuest() {
    return false;
  }

  /**
   * Whether commands are sent with the credentials of the set's key file, because the mongod does
   * not know the user.
   */
  default boolean isPeer() {
    return false;
  }

  /**
   * Whether the mongod said in its last hello that it is an arbiter. This needs no authentication.
   */
  default boolean isArbiter() {
    return false;
  }
}
