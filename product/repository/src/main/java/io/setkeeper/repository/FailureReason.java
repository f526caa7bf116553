package io.setkeeper.repository;

import com.mongodb.MongoBulkWriteException;
import com.mongodb.MongoCommandException;
import com.mongodb.MongoServerException;
import io.setkeeper.mongodb.connection.ErrorCodes;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/**
 * The reason of a failure, for logs, Events and annotations. Those who can read them may not read
 * the data, and a message of mongod can have parts of a document, such as a duplicate key.
 */
public final class FailureReason {

  private FailureReason() {}

  /** The message of a failure; of an error that mongod has returned, its code, cause and remedy. */
  public static String of(Exception e) {
    return switch (e) {
      case MongoCommandException command -> of(command.getResponse());
      case MongoBulkWriteException bulk when !bulk.getWriteErrors().isEmpty() ->
          ErrorCodes.explain(bulk.getWriteErrors().getFirst().getCode(), "", "");
      case MongoServerException server -> ErrorCodes.explain(server.getCode(), "", "");
      default -> String.valueOf(e.getMessage());
    };
  }

  /** The same for a reply, or for a write error or write concern error in one. */
  public static String of(BsonDocument error) {
    BsonString none = new BsonString("");
    return ErrorCodes.explain(
        error.getNumber("code", new BsonInt32(-1)).intValue(),
        error.getString("codeName", none).getValue(),
        error.getString("errmsg", none).getValue());
  }
}
