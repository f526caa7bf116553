package io.setkeeper.mongodb.connection;

import com.mongodb.MongoException;
import java.util.List;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;

/** The reader of {@code $currentOp}. Unlike the command {@code currentOp}, it cuts off no entry. */
public final class CurrentOperations {
  private CurrentOperations() {}

  /**
   * Runs a pipeline that begins with {@code $currentOp}.
   *
   * @throws MongoException if it is refused, or if the answer is not complete
   */
  public static List<BsonDocument> read(Commands mongod, String pipeline) {
    BsonDocument command =
        new BsonDocument("aggregate", new BsonInt32(1))
            .append("pipeline", BsonArray.parse(pipeline))
            .append("cursor", new BsonDocument("batchSize", new BsonInt32(Integer.MAX_VALUE)));
    BsonDocument cursor = mongod.ask("admin", command).getDocument("cursor", new BsonDocument());
    if (Replies.integer(cursor, "id", -1) != 0) {
      throw new MongoException("the list of its operations is not complete");
    }
    return Replies.documents(cursor, "firstBatch").toList();
  }

  /** Whether this is the name of an application's driver, and not that of another mongod's. */
  public static boolean isClientsDriver(String driver) {
    return !driver.isEmpty()
        && !driver.startsWith("NetworkInterfaceTL")
        && !driver.equals("MongoDB Internal Client");
  }
}
