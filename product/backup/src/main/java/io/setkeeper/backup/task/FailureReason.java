package io.setkeeper.backup.task;

import com.mongodb.MongoBulkWriteException;
import com.mongodb.MongoCommandException;
import com.mongodb.MongoServerException;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/**
 * The reason of a failure, for logs, Events and annotations. Those who can read them may not read
 * the data, and a message of mongod can have parts of a document, such as a duplicate key.
 */
public final class FailureReason {
  private static final String UNKNOWN =
      "its message is omitted, because it can quote documents; look for the code in mongod's log, and at https://www.mongodb.com/docs/manual/reference/error-codes/";

  private FailureReason() {}

  /** The message of a failure; of an error that mongod has returned, its code, cause and remedy. */
  public static String of(Exception e) {
    return switch (e) {
      case MongoCommandException command -> of(command.getResponse());
      case MongoBulkWriteException bulk when !bulk.getWriteErrors().isEmpty() ->
          answered(bulk.getWriteErrors().getFirst().getCode(), "", "");
      case MongoServerException server -> answered(server.getCode(), "", "");
      default -> String.valueOf(e.getMessage());
    };
  }

  /** The same for a reply, or for a write error or write concern error in one. */
  public static String of(BsonDocument error) {
    BsonString none = new BsonString("");
    return answered(
        error.getNumber("code", new BsonInt32(-1)).intValue(),
        error.getString("codeName", none).getValue(),
        error.getString("errmsg", none).getValue());
  }

  /** Whether the cause of an error is known from its code. */
  public static boolean hasAdvice(int code) {
    return !advice(code, "").equals(UNKNOWN);
  }

  private static String answered(int code, String name, String message) {
    return "mongod returned error %s (%s)"
        .formatted((code + " " + name).strip(), advice(code, message));
  }

  /** The cause and the remedy of an error (source: error_codes.yml). */
  private static String advice(int code, String message) {
    return switch (code) {
      case 13 -> "the sidecar's user lacks a permission; grant it the role root";
      case 11, 18 -> "the sidecar's credentials were rejected; check its Secret";
      case 6, 7, 89, 91, 133, 134, 189, 202, 9001, 10107, 11600, 11602, 13435, 13436 ->
          "a member is unreachable, restarting or changing its role; if that lasts, check setkeeper status";
      case 64, 100 ->
          "too few members have acknowledged a write; check their lag with setkeeper status";
      case 24, 46, 50, 117, 262, 12586, 12587 ->
          "the server is busy, or another operation holds a lock; if that lasts, check db.currentOp()";
      case 63, 150, 13388 -> "data is moving between shards; if that lasts, check sh.status()";
      case 26, 43, 175, 237, 276, 11601 ->
          "the operation was killed, or its collection or index was dropped; try again";
      case 136 ->
          "the oplog was overwritten before it was read; enlarge it with replSetResizeOplog";
      case 146, 292 ->
          "the operation needs more memory than mongod allows; raise the limit that its log names";
      case 14031 -> "its volume has too little free space; expand the volume";
      case 371 -> "writes are blocked; allow them with setUserWriteBlockMode";
      case 11000 -> "several documents have the same key of a unique index; remove the duplicates";
      case 85, 86 -> "another index has the same name or key; drop that one first";
      case 61, 171, 16755, 16766, 17261, 17262 ->
          "a document does not fit an index or the shard key; drop that index, or restore under another name with --as";
      case 13297 -> "a database has the same name in another case; use that spelling";
      // These messages are about names and options, and never about documents.
      case 59, 67, 72, 73, 197, 40415 ->
          "it rejects a command, name or option%s; check that this version of MongoDB supports it"
              .formatted(message.isEmpty() ? "" : ": " + message);
      default -> UNKNOWN;
    };
  }
}
