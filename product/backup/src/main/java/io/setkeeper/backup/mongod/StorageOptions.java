package io.setkeeper.backup.mongod;

import com.mongodb.client.MongoClient;
import io.setkeeper.core.backup.FileOptions;
import java.util.Optional;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonNull;
import org.bson.BsonNumber;
import org.bson.BsonString;
import org.bson.BsonValue;

/** The options of a running mongod that matter for a copy of its files. */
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
    return files(parsed).layout().map("its mongod has the option "::concat);
  }

  /** The options that decide which files the mongod creates. */
  public static FileOptions files(BsonDocument parsed) {
    return FileOptions.of(it -> text(at(parsed, it.entry().split("\\.", -1))), true);
  }

  private static BsonValue at(BsonDocument parsed, String... path) {
    BsonValue value = parsed;
    for (String name : path) {
      value = value.isDocument() ? value.asDocument().get(name, BsonNull.VALUE) : BsonNull.VALUE;
    }
    return value;
  }

  private static Optional<String> text(BsonValue option) {
    return switch (option) {
      case BsonString text -> Optional.of(text.getValue());
      case BsonBoolean flag -> Optional.of(Boolean.toString(flag.getValue()));
      case BsonNumber number -> Optional.of(Long.toString(number.longValue()));
      default -> Optional.empty();
    };
  }
}
