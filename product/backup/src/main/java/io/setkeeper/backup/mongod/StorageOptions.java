package io.setkeeper.backup.mongod;

import com.mongodb.client.MongoClient;
import java.util.Optional;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonNull;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * The options of a mongod whose files can't be copied. Another mongod opens the files only if it
 * has the same options.
 */
public final class StorageOptions {
  private StorageOptions() {}

  /** Asks a mongod for its options. */
  public static BsonDocument of(MongoClient mongod) {
    return mongod
        .getDatabase("admin")
        .runCommand(new BsonDocument("getCmdLineOpts", new BsonInt32(1)), BsonDocument.class)
        .getDocument("parsed", new BsonDocument());
  }

  /** Asks a mongod for its role in a sharded cluster: {@code configsvr} or {@code shardsvr}. */
  public static Optional<String> role(MongoClient mongod) {
    return at(of(mongod), "sharding", "clusterRole") instanceof BsonString role
        ? Optional.of(role.getValue())
        : Optional.empty();
  }

  /**
   * Why the files can't be copied; empty if they can.
   *
   * @param parsed what {@code getCmdLineOpts} returns in the field of this name
   */
  public static Optional<String> obstacle(BsonDocument parsed) {
    if (isOn(at(parsed, "storage", "directoryPerDB"))) {
      return Optional.of("its mongod has the option --directoryperdb");
    }
    return isOn(at(parsed, "storage", "wiredTiger", "engineConfig", "directoryForIndexes"))
        ? Optional.of("its mongod has the option --wiredTigerDirectoryForIndexes")
        : Optional.empty();
  }

  private static BsonValue at(BsonDocument parsed, String... path) {
    BsonValue value = parsed;
    for (String name : path) {
      value = value.isDocument() ? value.asDocument().get(name, BsonNull.VALUE) : BsonNull.VALUE;
    }
    return value;
  }

  private static boolean isOn(BsonValue option) {
    return option.equals(BsonBoolean.TRUE) || option.equals(new BsonString("true"));
  }
}
