package io.setkeeper.mongodb.backup;

import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonString;

/**
 * A retention that keeps less than the one before it, and so waits for an acknowledgement.
 *
 * @param wanted the setting of the backup process
 * @param kept the retention that applies until then; empty if no backup expires
 * @param token what the acknowledgement names. It covers no later change, even to the same value
 * @param isOfSecond whether it is that of the second repository
 */
public record HeldRetention(String wanted, String kept, String token, boolean isOfSecond) {
  /** The state, without a final period. */
  public String text() {
    return "the retention %s would delete backups that the %srepository has kept so far, so %s"
        .formatted(
            wanted,
            isOfSecond ? "second " : "",
            kept.isEmpty() ? "none of them expires" : kept + " still applies");
  }

  static HeldRetention read(BsonDocument json) {
    return new HeldRetention(
        json.getString("wanted").getValue(),
        json.getString("kept").getValue(),
        json.getString("token").getValue(),
        json.getBoolean("second").getValue());
  }

  BsonDocument document() {
    return new BsonDocument("wanted", new BsonString(wanted))
        .append("kept", new BsonString(kept))
        .append("token", new BsonString(token))
        .append("second", BsonBoolean.valueOf(isOfSecond));
  }
}
