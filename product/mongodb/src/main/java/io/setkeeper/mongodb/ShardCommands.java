package io.setkeeper.mongodb;

import static io.setkeeper.mongodb.connection.Replies.answer;

import com.mongodb.MongoException;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.users.Principal;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Replies;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bson.BsonDocument;
import org.bson.BsonString;

/**
 * The commands before a set becomes a shard, or stops being one. A result is empty if the server
 * does not give it.
 */
public final class ShardCommands {
  private static final Set<String> INTERNAL = Set.of("admin", "config", "local");

  private final Commands server;

  ShardCommands(Commands server) {
    this.server = server;
  }

  /** Reads the users, roles and defaults of a primary. */
  public Optional<SetGlobals> globals() {
    return answer(() -> new SetGlobals(server));
  }

  /**
   * Gives the config servers' primary these users and roles, and drops all others but the spared
   * one.
   */
  public Outcome copyPrincipals(SetGlobals wanted, Optional<Principal> spared) {
    try {
      new PrincipalCopy(server, wanted, spared).run();
      return new Outcome.Done();
    } catch (MongoException e) {
      return Failures.outcome(e);
    }
  }

  /** Gives a router's cluster the default read and write concern, if the set has any. */
  public Outcome copyConcerns(SetGlobals wanted) {
    BsonDocument command =
        BsonDocument.parse("{setDefaultRWConcern: 1, writeConcern: {w: 'majority'}}");
    command.putAll(wanted.concerns);
    return wanted.concerns.isEmpty()
        ? new Outcome.Done()
        : server.attempt(command, Failures::outcome);
  }

  /** The connections of clients to a mongod that do not come through a router. */
  public Optional<List<ClientConnection>> directClients() {
    return answer(() -> ClientConnection.readDirect(server));
  }

  /** The applications' databases on a mongod. */
  public Optional<List<String>> databases() {
    BsonDocument command =
        BsonDocument.parse("{listDatabases: 1, nameOnly: true, authorizedDatabases: false}");
    return answer(() ->
        Replies.documents(server.ask("admin", command), "databases")
            .map(it -> it.getString("name").getValue())
            .filter(it -> !INTERNAL.contains(it))
            .toList());
  }

  /** Tells a router's cluster of a database that a shard has. It shards no collection. */
  public Outcome register(String database, String shard) {
    return server.attempt(
        new BsonDocument("enableSharding", new BsonString(database))
            .append("primaryShard", new BsonString(shard)),
        Failures::outcome);
  }

  /** How long a shard's mongod keeps a range that has moved to another shard. */
  public Optional<Duration> orphanCleanupDelay() {
    BsonDocument command = BsonDocument.parse("{getParameter: 1, orphanCleanupDelaySecs: 1}");
    return answer(() -> server.ask("admin", command))
        .map(it -> Duration.ofSeconds(Replies.integer(it, "orphanCleanupDelaySecs", 0)));
  }
}
