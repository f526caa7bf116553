package io.setkeeper.standin.replset;

import static java.util.Objects.requireNonNull;

import de.bwaldvogel.mongo.bson.BsonTimestamp;
import de.bwaldvogel.mongo.bson.Document;
import java.time.Instant;
import java.util.Optional;

/**
 * The cluster-wide default write concern that setDefaultRWConcern has set, if any. The stand-in
 * only supports the implicit default read concern.
 *
 * @param set the write concern and the time of the command, if it was ever run
 */
public record DefaultConcerns(Optional<Setting> set) {

  /** The defaults before setDefaultRWConcern was ever run. */
  public static final DefaultConcerns IMPLICIT = new DefaultConcerns(Optional.empty());

  /**
   * The default write concern that was set.
   *
   * @param writeConcern the write concern, with {@code w} and {@code wtimeout}
   * @param updateOpTime the oplog time of the command
   * @param updateWallClockTime the wall-clock time of the command
   */
  public record Setting(
      Document writeConcern, BsonTimestamp updateOpTime, Instant updateWallClockTime) {}

  /**
   * Returns why a setDefaultRWConcern is refused, or empty if it is accepted. Does not check
   * whether this member is primary.
   */
  public static Optional<Refusal> refusal(Document command) {
    if (command.containsKey("defaultReadConcern")) {
      return bad("The stand-in mongod does not support defaultReadConcern");
    }
    if (!(command.get("defaultWriteConcern") instanceof Document concern)) {
      return bad(
          "At least one of the \"defaultReadConcern\" or \"defaultWriteConcern\" fields must be"
              + " present");
    }
    return concern.containsKey("w")
        ? Optional.empty()
        : bad("The global default write concern cannot be unset once it is set.");
  }

  private static Optional<Refusal> bad(String errmsg) {
    return Optional.of(new Refusal(MongoError.BAD_VALUE, errmsg));
  }

  /** The defaults after an accepted setDefaultRWConcern. */
  public static DefaultConcerns after(Document command, BsonTimestamp opTime, Instant now) {
    Document concern = new Document((Document) command.get("defaultWriteConcern"));
    concern.putIfAbsent("wtimeout", 0);
    return new DefaultConcerns(Optional.of(new Setting(concern, opTime, now)));
  }

  /** The document that the log stores. Empty if the command was never run. */
  public Optional<Document> toStoredDocument() {
    return set.map(setting ->
        new Document("defaultWriteConcern", setting.writeConcern())
            .append("updateOpTime", setting.updateOpTime())
            .append("updateWallClockTime", setting.updateWallClockTime()));
  }

  /** Reads the document that {@link #toStoredDocument} returned. */
  public static DefaultConcerns fromStored(Document stored) {
    return new DefaultConcerns(
        Optional.of(
            new Setting(
                (Document) requireNonNull(stored.get("defaultWriteConcern")),
                (BsonTimestamp) requireNonNull(stored.get("updateOpTime")),
                (Instant) requireNonNull(stored.get("updateWallClockTime")))));
  }

  /**
   * The reply to getDefaultRWConcern and setDefaultRWConcern.
   *
   * @param config determines the implicit write concern
   * @param localUpdate when this member last read the defaults
   */
  public Document reply(ReplicaSetConfig config, Instant localUpdate) {
    Document implicit =
        new Document("w", config.implicitWriteConcernIsMajority() ? "majority" : 1)
            .append("wtimeout", 0);
    Document reply =
        new Document("defaultReadConcern", new Document("level", "local"))
            .append("defaultWriteConcern", set.map(Setting::writeConcern).orElse(implicit));
    set.ifPresent(setting ->
        reply
            .append("updateOpTime", setting.updateOpTime())
            .append("updateWallClockTime", setting.updateWallClockTime()));
    return Replies.ok(
        reply
            .append("defaultWriteConcernSource", set.isPresent() ? "global" : "implicit")
            .append("defaultReadConcernSource", "implicit")
            .append("localUpdateWallClockTime", localUpdate));
  }
}
