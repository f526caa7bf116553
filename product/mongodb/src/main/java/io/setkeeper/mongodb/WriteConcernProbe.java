package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.core.state.DefaultWriteConcern;
import io.setkeeper.core.state.DefaultWriteConcern.Source;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.ErrorCodes;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Replies;
import java.util.Optional;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/** A probe of what a primary does with writes whose clients name no write concern. */
record WriteConcernProbe(Commands commands) {
  /** The {@code maxWireVersion} of 5.0, the first release whose default depends on the config. */
  private static final int WIRE_5_0 = 13;

  /**
   * @param hello the primary's reply to hello
   * @param config the config of the set
   */
  DefaultWriteConcern ask(BsonDocument hello, BsonDocument config) {
    return new DefaultWriteConcern(source(hello), lastErrorDefaults(config));
  }

  /**
   * What decides the default write concern. Below the featureCompatibilityVersion 5.0 the reply
   * names no source, because no config decides it there.
   */
  private Source source(BsonDocument hello) {
    long wire = Replies.integer(hello, "maxWireVersion", Long.MAX_VALUE);
    if (wire < WIRE_5_0) {
      return Source.FIXED;
    }
    try {
      BsonDocument reply = commands.ask("getDefaultRWConcern");
      return Replies.text(reply, "defaultWriteConcernSource").filter("implicit"::equals).isPresent()
          ? Source.CONFIG
          : Source.FIXED;
    } catch (MongoException e) {
      if (!Failures.answered(e)) {
        throw e;
      }
      if (e.getCode() != ErrorCodes.NOT_SUPPORTED_ON_SHARDS) {
        return Source.CONFIG; // as without setDefaultRWConcern: the sidecar refuses what mongod may
      }
      return wire > WIRE_5_0 && isInCluster() ? Source.CHECKED_BY_MONGOD : Source.UNCHECKED;
    }
  }

  /**
   * Whether the mongod belongs to a sharded cluster, whose default it can ask for. One that was
   * only started with {@code --shardsvr} checks nothing.
   */
  private boolean isInCluster() {
    try {
      BsonDocument found =
          commands.ask(
              "admin",
              new BsonDocument("find", new BsonString("system.version"))
                  .append("filter", new BsonDocument("_id", new BsonString("shardIdentity")))
                  .append("limit", new BsonInt32(1)));
      return Replies.document(found, "cursor")
          .filter(cursor -> !cursor.getArray("firstBatch").isEmpty())
          .isPresent();
    } catch (MongoException e) {
      if (!Failures.answered(e)) {
        throw e;
      }
      return false;
    }
  }

  /**
   * The customised {@code getLastErrorDefaults}. Like mongod, this takes every value for customised
   * except {@code {w: 1, wtimeout: 0}} (source: repl_set_config.cpp).
   */
  private static Optional<String> lastErrorDefaults(BsonDocument config) {
    return Replies.document(config, "settings")
        .flatMap(settings -> Replies.document(settings, "getLastErrorDefaults"))
        .filter(concern ->
            Replies.integer(concern, "w", concern.containsKey("w") ? 0 : 1) != 1
                || Replies.integer(concern, "wtimeout", 0) != 0
                || concern.containsKey("j")
                || concern.containsKey("fsync"))
        .map(WriteConcernProbe::settable);
  }

  /**
   * The same promise as {@code setDefaultRWConcern} takes it. The old option {@code fsync} means
   * {@code j}. Without a {@code w} it is 1.
   */
  private static String settable(BsonDocument concern) {
    BsonDocument settable = new BsonDocument("w", concern.getOrDefault("w", new BsonInt32(1)));
    if (Replies.flag(concern, "j") || Replies.flag(concern, "fsync")) {
      settable.append("j", BsonBoolean.TRUE);
    }
    if (concern.containsKey("wtimeout")) {
      settable.append("wtimeout", concern.get("wtimeout"));
    }
    return settable.toJson();
  }
}
