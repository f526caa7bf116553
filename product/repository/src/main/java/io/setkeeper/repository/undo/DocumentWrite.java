package io.setkeeper.repository.undo;

import io.setkeeper.repository.log.OplogEvent.EventType;
import io.setkeeper.repository.log.UpdateDiff;
import java.util.Objects;
import java.util.Optional;
import org.bson.BsonNull;
import org.bson.BsonTimestamp;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;

/**
 * A committed write to one document.
 *
 * @param at the timestamp of the oplog entry that committed it
 * @param millis the primary's clock then
 * @param uuid that of the collection
 * @param key the {@code _id} and the shard key before the write; for an insert, the document
 * @param body the field {@code o} of its entry
 * @param isAccident whether it belongs to the event
 */
record DocumentWrite(
    BsonTimestamp at,
    long millis,
    EventType type,
    String collection,
    String uuid,
    Sender sender,
    RawBsonDocument key,
    RawBsonDocument body,
    boolean isAccident) {
  private static final BsonDocumentCodec CODEC = new BsonDocumentCodec();

  /**
   * The transaction or the retryable command of a write.
   *
   * @param session empty for a plain write
   * @param isGrouped whether it was logged in {@code applyOps}
   */
  record Sender(String session, long number, boolean isGrouped) {
    static final Sender NONE = new Sender("", 0, false);

    boolean isPlain() {
      return session.isEmpty();
    }

    /** What all writes of its transaction or command have in common. */
    String batch() {
      return session + "/" + number;
    }
  }

  /** A document from before the event, as its insert at the beginning of time. */
  static DocumentWrite ofOld(String collection, RawBsonDocument document) {
    return new DocumentWrite(
        new BsonTimestamp(),
        0,
        EventType.INSERT,
        collection,
        "",
        Sender.NONE,
        document,
        document,
        false);
  }

  boolean isOld() {
    return at.getValue() == 0;
  }

  BsonValue id() {
    return Objects.requireNonNull(key.get("_id"));
  }

  DocumentWrite asAccident(boolean belongs) {
    return new DocumentWrite(at, millis, type, collection, uuid, sender, key, body, belongs);
  }

  /** The document after this write. An inserted one keeps its bytes. */
  Optional<BsonValue> applyTo(Optional<BsonValue> before) {
    return switch (type) {
      case INSERT -> Optional.of(body);
      case UPDATE -> before.map(it -> UpdateDiff.apply(body.decode(CODEC), it.asDocument()));
      default -> Optional.empty();
    };
  }

  /** Whether its key is that of a document. MongoDB treats a missing shard key as null. */
  boolean addresses(BsonValue document) {
    return key.entrySet().stream()
        .allMatch(it ->
            FieldPath.isSame(
                it.getValue(),
                FieldPath.dotted(it.getKey()).in(Optional.of(document)).orElse(BsonNull.VALUE)));
  }
}
