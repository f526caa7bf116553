package io.setkeeper.backup.mongod;

import com.mongodb.ClientSessionOptions;
import com.mongodb.MongoCommandException;
import com.mongodb.ReadConcern;
import com.mongodb.client.ClientSession;
import com.mongodb.client.model.Filters;
import io.setkeeper.repository.BackupFailure;
import java.util.ArrayList;
import java.util.List;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/**
 * The transactions that were prepared at the restored moment. Each waits for a coordinator that
 * never comes, and keeps {@code dbHash}, {@code validate} and index builds waiting. Nobody was told
 * of its commit by then, so it is aborted. Only in the restore of a whole cluster does the
 * coordinator come, and decide.
 */
final class PreparedTransactions {
  private PreparedTransactions() {}

  /** Their sessions. */
  static List<BsonDocument> of(CloneMongod mongod) {
    return mongod
        .client()
        .getDatabase("config")
        .getCollection("transactions", BsonDocument.class)
        .withReadConcern(ReadConcern.LOCAL)
        .find(Filters.eq("state", "prepared"))
        .into(new ArrayList<>());
  }

  /** Aborts all of them, on a primary. */
  static void abort(CloneMongod mongod) {
    for (BsonDocument session : of(mongod)) {
      BsonDocument abort =
          new BsonDocument("abortTransaction", new BsonInt32(1))
              .append("txnNumber", session.getInt64("txnNum"))
              .append("autocommit", BsonBoolean.FALSE)
              .append("writeConcern", new BsonDocument("w", new BsonString("majority")));
      try {
        var _ = runIn(session.getDocument("_id"), mongod, "admin", abort);
      } catch (MongoCommandException e) {
        throw new BackupFailure(
            "a prepared transaction can't be aborted: " + e.getErrorCodeName(), e);
      }
    }
  }

  /**
   * Runs a command in the session of another client. The driver adds the ID of its own session to
   * every command, so that ID is overwritten. A dirty session is not used again.
   */
  static BsonDocument runIn(
      BsonDocument id, CloneMongod mongod, String database, BsonDocument command) {
    ClientSessionOptions options = ClientSessionOptions.builder().causallyConsistent(false).build();
    try (ClientSession session = mongod.client().startSession(options)) {
      session.getServerSession().markDirty();
      session.getServerSession().getIdentifier().putAll(id);
      return mongod.client().getDatabase(database).runCommand(session, command, BsonDocument.class);
    }
  }
}
