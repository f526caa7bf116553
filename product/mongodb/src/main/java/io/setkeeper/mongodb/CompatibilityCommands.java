package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.ErrorCodes;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Replies;
import java.util.List;
import java.util.Optional;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;

/** The release of a member, and its featureCompatibilityVersion (FCV). */
final class CompatibilityCommands {
  private static final BsonString FEATURES = new BsonString("featureCompatibilityVersion");

  /** The document that {@code addShard} writes, wherever the mongod has its role from. */
  private static final BsonString SHARD = new BsonString("shardIdentity");

  private CompatibilityCommands() {}

  /**
   * Reads both; empty if they can't be read. They are of use only for an upgrade, so a failure
   * changes nothing else.
   *
   * <p>The FCV is read from its document, as a majority has it. {@code getParameter} waits for that
   * majority (source: feature_compatibility_version.cpp), and there may be none.
   *
   * @param cached the same mongod, for what does not change while it runs
   * @param config the config of the set, which says whether its members are config servers
   * @param isPrimary a secondary reads its own document, because it may never learn what a majority
   *     has
   */
  static Optional<Compatibility> ask(
      Commands mongod, Commands cached, BsonDocument config, boolean isPrimary) {
    try {
      return version(cached)
          .flatMap(MongoVersion::parse)
          .flatMap(release ->
              of(release, isPrimary ? documents(mongod) : documents(mongod, "local"), config));
    } catch (MongoException e) {
      return Optional.empty();
    }
  }

  /** The version of any mongod, such as 8.0.23; empty if it can't be read. */
  static Optional<String> version(Commands mongod) {
    try {
      return Replies.text(mongod.ask("buildInfo"), "version");
    } catch (MongoException e) {
      return Optional.empty();
    }
  }

  /** Up to 4.4, reads with the read concern majority can be switched off. */
  private static List<BsonDocument> documents(Commands mongod) {
    try {
      return documents(mongod, "majority");
    } catch (MongoException e) {
      if (e.getCode() != ErrorCodes.MAJORITY_READS_ARE_OFF) {
        throw e;
      }
      return documents(mongod, "local");
    }
  }

  private static List<BsonDocument> documents(Commands mongod, String readConcern) {
    BsonDocument ids = new BsonDocument("$in", new BsonArray(List.of(FEATURES, SHARD)));
    BsonDocument found =
        mongod.ask(
            "admin",
            new BsonDocument("find", new BsonString("system.version"))
                .append("filter", new BsonDocument("_id", ids))
                .append("readConcern", new BsonDocument("level", new BsonString(readConcern))));
    return Replies.document(found, "cursor").stream()
        .flatMap(cursor -> cursor.getArray("firstBatch").stream())
        .map(BsonValue::asDocument)
        .toList();
  }

  /** While a change of the FCV is in progress, its document names the target too. */
  private static Optional<Compatibility> of(
      MongoVersion release, List<BsonDocument> documents, BsonDocument config) {
    boolean sharded = Replies.flag(config, "configsvr") || named(SHARD, documents).isPresent();
    return named(FEATURES, documents)
        .flatMap(document ->
            Replies.text(document, "version")
                .flatMap(MongoVersion::parse)
                .map(features ->
                    new Compatibility(
                        release, features, document.containsKey("targetVersion"), sharded)));
  }

  private static Optional<BsonDocument> named(BsonString id, List<BsonDocument> documents) {
    return documents.stream().filter(document -> id.equals(document.get("_id"))).findFirst();
  }

  /**
   * Sets the FCV. If that was interrupted, the same command resumes it. From 7.0 on, mongod wants
   * it to be confirmed, and no release before that knows the field.
   */
  static Outcome raise(Commands mongod, MongoVersion to) {
    BsonDocument command =
        new BsonDocument("setFeatureCompatibilityVersion", new BsonString(to.toString()));
    if (to.isSince(7, 0)) {
      command.append("confirm", BsonBoolean.TRUE);
    }
    return mongod.attempt(command, Failures::outcome);
  }
}
