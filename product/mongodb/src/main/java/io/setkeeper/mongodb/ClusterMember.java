package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.Queries;
import io.setkeeper.mongodb.connection.Replies;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/** The commands about a mongod's part in a sharded cluster. */
public final class ClusterMember {
  private static final String SHORTEST_MOVE = "reshardingMinimumOperationDurationMillis";
  private static final int MONGODB_MILLIS = 300_000;

  /** The odd value tells what an interrupted sidecar has left from what a person has set. */
  private static final int OWN_MILLIS = 30_001;

  private final Commands mongod;

  /** What {@code addShard} has written on a shard. */
  public record Identity(String clusterId, String shardName) {}

  /**
   * What the primary of a set says before it is added.
   *
   * @param hasUser whether it has a user, or requires no authentication
   */
  public record Standing(boolean hasUser, Optional<Identity> identity) {}

  ClusterMember(Commands mongod) {
    this.mongod = mongod;
  }

  /** Whether it runs with {@code --shardsvr}; empty without an answer. */
  public Optional<Boolean> runsAsShard() {
    try {
      return Optional.of(
          Replies.document(mongod.ask("getCmdLineOpts"), "parsed")
              .flatMap(it -> Replies.document(it, "sharding"))
              .map(it -> it.get("clusterRole"))
              .map(role -> role instanceof BsonArray several ? several.getValues() : List.of(role))
              .filter(roles -> roles.contains(new BsonString("shardsvr")))
              .isPresent());
    } catch (MongoException e) {
      return Optional.empty();
    }
  }

  /** Asks a primary; empty without an answer. */
  public Optional<Standing> standing() {
    try {
      Optional<Identity> identity =
          new Queries(mongod)
                  .find("admin", "system.version", BsonDocument.parse("{_id: 'shardIdentity'}"))
                  .stream()
                  .findFirst()
                  .map(it ->
                      new Identity(
                          it.getObjectId("clusterId").getValue().toHexString(),
                          Queries.text(it, "shardName")));
      return Optional.of(
          new Standing(
              !mongod.isGuest() && (!mongod.isPeer() || Users.hasUsers(mongod)), identity));
    } catch (MongoException e) {
      return Optional.empty();
    }
  }

  /**
   * Lets a move take 30 s instead of at least five minutes. Only for the config servers' primary.
   *
   * <p>MongoDB waits so that writes from before the move can still be retried (SERVER-99970). A
   * later retry is never applied twice: it fails with IncompleteTransactionHistory. By default, a
   * driver gives up its retry after 30 s. A value that a person has set stays.
   */
  public Outcome withShortMoves(Supplier<Outcome> move) {
    replace(MONGODB_MILLIS, OWN_MILLIS);
    try {
      return move.get();
    } finally {
      boolean interrupted = Thread.interrupted(); // the driver would send nothing

      replace(OWN_MILLIS, MONGODB_MILLIS);
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void replace(int from, int to) {
    BsonInt32 one = new BsonInt32(1);
    try {
      BsonDocument now =
          mongod.ask("admin", new BsonDocument("getParameter", one).append(SHORTEST_MOVE, one));
      if (Replies.integer(now, SHORTEST_MOVE, -1) == from) {
        mongod.ask(
            "admin",
            new BsonDocument("setParameter", one).append(SHORTEST_MOVE, new BsonInt32(to)));
      }
    } catch (MongoException e) {
      // A move is safe with either value, and the next one tries again.
    }
  }
}
