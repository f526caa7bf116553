package io.setkeeper.backup.mongod;

import io.setkeeper.core.state.HostPort;
import java.util.List;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonDouble;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonObjectId;
import org.bson.BsonString;
import org.bson.types.ObjectId;

/**
 * The config that makes copied files a replica set of their own, with one member. Its {@code
 * replicaSetId} is new. With the old one, members of the old set could join, and their data would
 * be rolled back (measured). Pure.
 */
final class SingleMemberConfig {
  private SingleMemberConfig() {}

  /**
   * The config after this one.
   *
   * @param host the address of the only member
   */
  static BsonDocument after(BsonDocument config, HostPort host) {
    BsonDocument next = config.clone();
    next.put("version", new BsonInt64(config.getNumber("version").longValue() + 1));
    next.put("members", new BsonArray(List.of(member(host))));
    BsonDocument settings = config.getDocument("settings", new BsonDocument()).clone();
    settings.put("replicaSetId", new BsonObjectId(new ObjectId()));
    // They name tags that the only member does not have.
    settings.put("getLastErrorModes", new BsonDocument());
    next.put("settings", settings);
    return next;
  }

  /**
   * The same config with a second voter, which never answers: nothing listens on port 1 of the
   * member's own host. Without its vote the member stays a secondary, which refuses writes and
   * deletes no expired documents.
   */
  static BsonDocument readOnly(BsonDocument config, HostPort host) {
    return withAbsentVoter(config, host, 1);
  }

  /** The same for any port on which nothing listens. */
  static BsonDocument withAbsentVoter(BsonDocument config, HostPort host, int port) {
    BsonDocument next = after(config, host);
    next.getArray("members")
        .add(
            member(new HostPort(host.host(), port))
                .append("_id", new BsonInt32(1))
                .append("hidden", BsonBoolean.TRUE)
                .append("priority", new BsonDouble(0)));
    return next;
  }

  static BsonDocument member(HostPort host) {
    return new BsonDocument("_id", new BsonInt32(0))
        .append("host", new BsonString(host.toString()))
        .append("arbiterOnly", BsonBoolean.FALSE)
        .append("buildIndexes", BsonBoolean.TRUE)
        .append("hidden", BsonBoolean.FALSE)
        .append("priority", new BsonDouble(1))
        .append("tags", new BsonDocument())
        .append("secondaryDelaySecs", new BsonInt64(0))
        .append("votes", new BsonInt32(1));
  }
}
