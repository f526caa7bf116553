package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.ErrorCodes;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Replies;
import org.bson.BsonDocument;

/**
 * A probe of a mongod's replica-set name. A member's {@code hello} has it. Any other mongod has it
 * among its options: as {@code replSet} if it is from the command line, as {@code replSetName} if
 * it is from a config file.
 */
final class SetNameProbe {
  private static final String NEEDS_CREDENTIALS =
      "it reports its options only to an authenticated client, and the sidecar can't authenticate yet: write --replSet NAME into mongod's command line in the StatefulSet, or give the sidecar the mongods' key file (SETKEEPER_KEY_FILE)";

  private SetNameProbe() {}

  /** Probes a mongod. */
  static SetName ask(Commands mongod) {
    try {
      BsonDocument hello = mongod.ask("hello");
      return Replies.text(hello, "setName")
          .<SetName>map(SetName.Known::new)
          .orElseGet(() -> byOptions(mongod));
    } catch (MongoException e) {
      return new SetName.NotYet(Failures.words(e));
    }
  }

  private static SetName byOptions(Commands mongod) {
    try {
      BsonDocument reply = mongod.ask("getCmdLineOpts");
      return Replies.document(reply, "parsed")
          .flatMap(options -> Replies.document(options, "replication"))
          .flatMap(replication ->
              Replies.text(replication, "replSet")
                  .or(() -> Replies.text(replication, "replSetName")))
          // Long ago, the name could be followed by a slash and members.
          .map(name -> name.replaceFirst("/.*$", ""))
          .filter(name -> !name.isEmpty())
          .<SetName>map(SetName.Known::new)
          .orElseGet(SetName.None::new);
    } catch (MongoException e) {
      return new SetName.NotYet(
          e.getCode() == ErrorCodes.UNAUTHORIZED ? NEEDS_CREDENTIALS : Failures.words(e));
    }
  }
}
