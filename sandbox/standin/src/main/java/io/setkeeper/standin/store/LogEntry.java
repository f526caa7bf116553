package io.setkeeper.standin.store;

import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.bson.ObjectId;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An entry of the replicated log. The primary fixes everything in it that could differ between
 * members, such as times and generated ids.
 */
public sealed interface LogEntry {

  /** The time at which the primary wrote the entry. */
  Instant at();

  /**
   * A command that changes data.
   *
   * @param at the primary's clock
   * @param database the command's database
   * @param command the command to execute, without the driver's generic fields
   * @param ids one id for each statement, for a document that an upsert creates
   * @param retry the key of a retryable write; empty for any other write
   */
  record Write(
      Instant at, String database, Document command, List<ObjectId> ids, Optional<RetryKey> retry)
      implements LogEntry {}

  /** A replica-set config, in the form that {@code local.system.replset} stores. */
  record Config(Instant at, Document config) implements LogEntry {}

  /** The default write concern that setDefaultRWConcern set. */
  record Defaults(Instant at, Document concerns) implements LogEntry {}

  /** A no-op, such as the first entry of a primary's term. */
  record Noop(Instant at, String message) implements LogEntry {}

  /**
   * The key of a retryable write. If the write was split into several log entries, each entry has
   * its own key.
   *
   * @param session the session's id
   * @param transaction the {@code txnNumber}
   * @param part the number of the entry within the command, counted from 0
   */
  record RetryKey(String session, long transaction, int part) {}

  /** The bytes that the log stores. */
  default byte[] encode() {
    var document = new Document("at", at());
    switch (this) {
      case Write write -> {
        document.append("db", write.database()).append("write", write.command());
        document.append("ids", write.ids());
        write
            .retry()
            .ifPresent(retry ->
                document
                    .append("lsid", retry.session())
                    .append("txn", retry.transaction())
                    .append("part", retry.part()));
      }
      case Config config -> document.append("config", config.config());
      case Defaults defaults -> document.append("defaults", defaults.concerns());
      case Noop noop -> document.append("noop", noop.message());
    }
    return Bson.encode(document);
  }

  /** Decodes an entry from its bytes. */
  static LogEntry decode(ByteBuffer bytes) {
    var document = Bson.decode(bytes);
    var at = Fields.need(document, "at", Instant.class);
    if (document.get("write") instanceof Document command) {
      return new Write(at, Fields.text(document, "db"), command, ids(document), retryKey(document));
    }
    if (document.get("config") instanceof Document config) {
      return new Config(at, config);
    }
    if (document.get("defaults") instanceof Document concerns) {
      return new Defaults(at, concerns);
    }
    return new Noop(at, Fields.text(document, "noop"));
  }

  private static List<ObjectId> ids(Document document) {
    var ids = Fields.need(document, "ids", List.class);
    return ((List<?>) ids).stream().map(ObjectId.class::cast).toList();
  }

  private static Optional<RetryKey> retryKey(Document document) {
    return Fields.find(document, "lsid", String.class)
        .map(session ->
            new RetryKey(
                session, Fields.number(document, "txn"), (int) Fields.number(document, "part")));
  }
}
