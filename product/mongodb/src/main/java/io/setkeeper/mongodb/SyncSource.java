package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Replies;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bson.BsonDocument;
import org.bson.BsonString;

/** The member whose oplog a secondary reads. */
final class SyncSource {
  private SyncSource() {}

  /** The sync sources that a mongod knows from heartbeats; empty if it does not answer. */
  static Optional<Map<Integer, Integer>> all(Commands mongod) {
    try {
      return Optional.of(
          Replies.documents(mongod.ask("replSetGetStatus"), "members")
              .filter(member -> sourceId(member) >= 0)
              .collect(Collectors.toMap(Replies::memberId, SyncSource::sourceId)));
    } catch (MongoException e) {
      return Optional.empty();
    }
  }

  /** Whether a mongod has found no member whose oplog it can follow; empty without an answer. */
  static Optional<Boolean> isTooStale(Commands mongod) {
    try {
      return Optional.of(Replies.flag(mongod.ask("replSetGetStatus"), "tooStale"));
    } catch (MongoException e) {
      return Optional.empty();
    }
  }

  private static int sourceId(BsonDocument member) {
    return (int) Replies.integer(member, "syncSourceId", -1);
  }

  /**
   * Makes a secondary that syncs from one member sync from another.
   *
   * @param from the {@code _id} of the member to leave
   * @return empty if it does not sync from that member
   */
  static Optional<Outcome> change(Commands secondary, int from, HostPort to) {
    try {
      BsonDocument status = secondary.ask("replSetGetStatus");
      if (sourceId(status) != from) {
        return Optional.empty();
      }
      BsonDocument ignored =
          secondary.ask(
              "admin", new BsonDocument("replSetSyncFrom", new BsonString(to.toString())));
      return Optional.of(new Outcome.Done());
    } catch (MongoException e) {
      return Optional.of(Failures.outcome(e));
    }
  }
}
