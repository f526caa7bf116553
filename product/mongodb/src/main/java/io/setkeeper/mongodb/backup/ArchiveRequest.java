package io.setkeeper.mongodb.backup;

import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/**
 * The request to archive the oplog at once. It is a note in the oplog, so it reaches whichever
 * process archives. As an entry, it also completes the previous second of an idle set.
 */
public final class ArchiveRequest {
  private static final BsonString NO_OP = new BsonString("n");
  private static final BsonDocument NOTE =
      new BsonDocument("msg", new BsonString("setkeeper: archive now"));

  private ArchiveRequest() {}

  /** The command for a primary's {@code admin} database. */
  public static BsonDocument command() {
    return new BsonDocument("appendOplogNote", new BsonInt32(1))
        .append("data", NOTE.clone())
        .append("writeConcern", new BsonDocument("w", new BsonInt32(1)));
  }

  /** Whether an entry of the oplog is such a request. */
  public static boolean isIn(BsonDocument entry) {
    return NO_OP.equals(entry.get("op")) && NOTE.equals(entry.get("o"));
  }
}
