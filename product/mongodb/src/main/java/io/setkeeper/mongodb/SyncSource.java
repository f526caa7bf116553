package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.core.reconcile.Outcome;
import io.setkeeper.core.state.HostPort;
import java.util.Optional;
import org.bson.BsonDocument;
import org.bson.BsonString;

/** The member whose oplog a secondary reads. */
final class SyncSource {
  private SyncSource() {}

  /**
   * Makes a secondary that syncs from one member sync from another.
   *
   * @param from the {@code _id} of the member to leave
   * @return empty if it does not sync from that member
   */
  static Optional<Outcome> change(Commands secondary, int from, HostPort to) {
    try {
      BsonDocument status = secondary.ask("replSetGetStatus");
      if (Replies.integer(status, "syncSourceId", -1) != from) {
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
