package io.setkeeper.mongodb.vitals;

import static io.setkeeper.mongodb.connection.Replies.section;

import com.mongodb.MongoException;
import io.setkeeper.core.vitals.RolledBackWrites;
import io.setkeeper.core.vitals.VolumeRollbacks;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.ErrorCodes;
import io.setkeeper.mongodb.connection.Queries;
import io.setkeeper.mongodb.connection.Replies;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDateTime;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonNumber;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.json.JsonParseException;

/**
 * A probe of a member's rollbacks. Every method throws a {@link MongoException} if its command is
 * refused or not answered.
 *
 * <p>mongod reports a rollback only in its log, of which it keeps about 1,000 lines in memory. So
 * the sidecar saves them in the member's own database {@code local}, which is not replicated, and
 * is deleted together with the rollback files.
 */
public record RollbackProbe(Commands mongod) {
  /** The collection in the database {@code local}. It has one document. */
  public static final String COLLECTION = "setkeeper.rollbacks";

  /** The rollback ID of a member that has never rolled back. */
  public static final long FIRST_ID = 1;

  private static final String LOCAL = "local";
  private static final String ID = "rollbacks";

  /** The ID of the log message "Rollback summary". */
  private static final int SUMMARY = 21612;

  /** Whether a command has failed because the user lacks a privilege. */
  public static boolean isForbidden(RuntimeException failure) {
    return failure instanceof MongoException e && e.getCode() == ErrorCodes.UNAUTHORIZED;
  }

  /**
   * The rollback ID; empty if the server has none. It also rises with an initial sync, and after an
   * unclean shutdown. replSetGetRBID is only for the members themselves.
   */
  public OptionalLong id() {
    BsonDocument command =
        VitalsProbe.serverStatus()
            .append("wiredTiger", new BsonInt32(0))
            .append("repl", new BsonInt32(1));
    return section(mongod.askRaw("admin", command), "repl").get("rbid") instanceof BsonNumber id
        ? OptionalLong.of(id.longValue())
        : OptionalLong.empty();
  }

  /** The rollbacks in the recent log. The reply can have 1 MiB, so it is decoded line by line. */
  public List<RolledBackWrites> logged() {
    return mongod
        .askRaw("admin", new BsonDocument("getLog", new BsonString("global")))
        .getArray("log", new BsonArray())
        .stream()
        .flatMap(line -> ofLine(line.asString().getValue()).stream())
        .toList();
  }

  /** Other lines quote what clients have sent, so only the line's own ID counts. */
  private static Optional<RolledBackWrites> ofLine(String line) {
    if (!line.contains("Rollback summary")) {
      return Optional.empty();
    }
    try {
      BsonDocument entry = BsonDocument.parse(line);
      return Replies.integer(entry, "id", 0) == SUMMARY
          ? ofSummary(time(entry, "t", Instant.EPOCH), section(entry, "attr"))
          : Optional.empty();
    } catch (JsonParseException _) {
      return Optional.empty();
    }
  }

  /** Empty if only no-ops were undone, or MongoDB's own writes, such as those of its sessions. */
  private static Optional<RolledBackWrites> ofSummary(Instant at, BsonDocument summary) {
    List<String> namespaces =
        texts(summary, "affectedNamespaces").stream()
            .sorted(Comparator.comparing(RollbackProbe::isInternal))
            .toList();
    BsonDocument counts = section(summary, "rollbackCommandCounts");
    RolledBackWrites writes =
        new RolledBackWrites(
            at,
            time(summary, "lastWallClockTimeRolledBack", at),
            Replies.integer(counts, "insert", 0),
            Replies.integer(counts, "update", 0),
            Replies.integer(counts, "delete", 0),
            counts.keySet().stream()
                .filter(it -> !List.of("insert", "update", "delete").contains(it))
                .mapToLong(it -> Replies.integer(counts, it, 0))
                .sum(),
            namespaces,
            Replies.text(summary, "rollbackDataFileDirectory")
                .filter(it -> it.contains("/rollback"))
                .isPresent());
    boolean isInternal =
        !namespaces.isEmpty() && namespaces.stream().allMatch(RollbackProbe::isInternal);
    return Optional.of(writes).filter(it -> !isInternal && (it.count() > 0 || it.hasFiles()));
  }

  private static boolean isInternal(String namespace) {
    return namespace.startsWith("config.");
  }

  /** The rollbacks that were saved on this volume. */
  public VolumeRollbacks saved() {
    String dbPath =
        Replies.text(section(section(mongod.ask("getCmdLineOpts"), "parsed"), "storage"), "dbPath")
            .orElse("/data/db");
    return new VolumeRollbacks(
        dbPath.replaceFirst("/*$", "/rollback"),
        new Queries(mongod)
            .findLatest(LOCAL, COLLECTION, "{_id: '" + ID + "'}").stream()
                .flatMap(it -> Replies.documents(it, "rollbacks"))
                .map(RollbackProbe::ofDocument)
                .toList());
  }

  /** Replaces the saved rollbacks. A member that is locked, or whose disk is full, refuses. */
  public void save(VolumeRollbacks rollbacks) {
    BsonDocument id = new BsonDocument("_id", new BsonString(ID));
    BsonArray all = new BsonArray(rollbacks.all().stream().map(RollbackProbe::document).toList());
    BsonDocument update =
        new BsonDocument("q", id)
            .append("u", id.clone().append("rollbacks", all))
            .append("upsert", BsonBoolean.TRUE);
    // ask adds maxTimeMS, and mongod refuses a second one.
    BsonDocument reply =
        mongod.ask(
            LOCAL,
            new BsonDocument("update", new BsonString(COLLECTION))
                .append("updates", new BsonArray(List.of(update)))
                .append("writeConcern", new BsonDocument("w", new BsonInt32(1))));
    if (reply.containsKey("writeErrors")) {
      BsonDocument error = Replies.documents(reply, "writeErrors").findFirst().orElseThrow();
      throw new MongoException(Replies.text(error, "errmsg").orElse("the write has failed"));
    }
    // The journal does not cover a new collection in local: a crash before the next checkpoint
    // would drop it (measured).
    var _ = mongod.ask("fsync");
  }

  private static BsonDocument document(RolledBackWrites writes) {
    return new BsonDocument("at", new BsonDateTime(writes.at().toEpochMilli()))
        .append("lastWrite", new BsonDateTime(writes.lastWrite().toEpochMilli()))
        .append("inserts", new BsonInt64(writes.inserts()))
        .append("updates", new BsonInt64(writes.updates()))
        .append("deletes", new BsonInt64(writes.deletes()))
        .append("commands", new BsonInt64(writes.commands()))
        .append(
            "namespaces", new BsonArray(writes.namespaces().stream().map(BsonString::new).toList()))
        .append("hasFiles", BsonBoolean.valueOf(writes.hasFiles()));
  }

  private static RolledBackWrites ofDocument(BsonDocument saved) {
    return new RolledBackWrites(
        time(saved, "at", Instant.EPOCH),
        time(saved, "lastWrite", Instant.EPOCH),
        Replies.integer(saved, "inserts", 0),
        Replies.integer(saved, "updates", 0),
        Replies.integer(saved, "deletes", 0),
        Replies.integer(saved, "commands", 0),
        texts(saved, "namespaces"),
        Replies.flag(saved, "hasFiles"));
  }

  private static Instant time(BsonDocument document, String field, Instant otherwise) {
    return document.get(field) instanceof BsonDateTime time
        ? Instant.ofEpochMilli(time.getValue())
        : otherwise;
  }

  private static List<String> texts(BsonDocument document, String field) {
    return document.get(field) instanceof BsonArray array
        ? array.stream().filter(BsonValue::isString).map(it -> it.asString().getValue()).toList()
        : List.of();
  }
}
