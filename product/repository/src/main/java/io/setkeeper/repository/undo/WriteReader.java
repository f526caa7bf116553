package io.setkeeper.repository.undo;

import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.log.OplogEvent.EventType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.bson.BsonArray;
import org.bson.BsonBinary;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonNumber;
import org.bson.BsonTimestamp;
import org.bson.RawBsonDocument;

/**
 * The reader of clients' writes to some collections in one replica set's oplog. A transaction
 * counts when it commits. An entry that was read before is skipped. Pure.
 */
final class WriteReader implements Consumer<RawBsonDocument> {
  /** A transaction's first entry precedes its commit by less than this many seconds. */
  static final int LEAD = 120;

  private static final Map<String, EventType> TYPES =
      Map.of("i", EventType.INSERT, "u", EventType.UPDATE, "d", EventType.DELETE);

  private final List<String> namespaces;
  private final Consumer<DocumentWrite> out;
  private final Map<String, List<BsonDocument>> uncommitted = new HashMap<>();
  private BsonTimestamp last = new BsonTimestamp();

  WriteReader(List<CollectionName> collections, Consumer<DocumentWrite> out) {
    this.namespaces = collections.stream().map(CollectionName::toString).toList();
    this.out = out;
  }

  /** The start of a second before or after a timestamp. */
  static BsonTimestamp shifted(BsonTimestamp time, int seconds) {
    return new BsonTimestamp(time.getTime() + seconds, 0);
  }

  @Override
  public void accept(RawBsonDocument entry) {
    BsonTimestamp at = entry.getTimestamp("ts");
    if (at.compareTo(last) <= 0) {
      return;
    }
    last = at;
    List<BsonDocument> operations = new ArrayList<>();
    addOperations(entry, operations);
    if (operations.isEmpty() && uncommitted.isEmpty()) {
      return;
    }
    boolean isCommand = text(entry, "op").equals("c");
    DocumentWrite.Sender sender = sender(entry, isCommand);
    if (isCommand && !sender.isPlain()) {
      BsonDocument command = entry.getDocument("o");
      operations.addAll(0, uncommitted.getOrDefault(sender.batch(), List.of()));
      uncommitted.remove(sender.batch());
      if (command.containsKey("partialTxn") || command.containsKey("prepare")) {
        uncommitted.put(sender.batch(), operations);
        return;
      }
      if (command.containsKey("abortTransaction")) {
        return;
      }
    }
    long millis = entry.getDateTime("wall").getValue();
    operations.forEach(it -> out.accept(write(it, at, millis, sender)));
  }

  private void addOperations(BsonDocument operation, List<BsonDocument> to) {
    String type = text(operation, "op");
    boolean isWanted = TYPES.containsKey(type) && namespaces.contains(text(operation, "ns"));
    if ((!isWanted && !type.equals("c")) || BsonBoolean.TRUE.equals(operation.get("fromMigrate"))) {
      return;
    }
    if (isWanted) {
      to.add(operation);
    } else if (operation.getDocument("o").get("applyOps") instanceof BsonArray operations) {
      operations.forEach(it -> addOperations(it.asDocument(), to));
    }
  }

  private static DocumentWrite.Sender sender(BsonDocument entry, boolean isGrouped) {
    if (!(entry.get("txnNumber") instanceof BsonNumber number)) {
      return DocumentWrite.Sender.NONE;
    }
    BsonDocument session = entry.getDocument("lsid");
    // The transactions that a router starts for a session have further fields.
    String name = hex(session.getBinary("id")) + session.hashCode();
    return new DocumentWrite.Sender(name, number.longValue(), isGrouped);
  }

  private static DocumentWrite write(
      BsonDocument operation, BsonTimestamp at, long millis, DocumentWrite.Sender sender) {
    EventType type = Objects.requireNonNull(TYPES.get(text(operation, "op")));
    String namespace = text(operation, "ns");
    RawBsonDocument body = (RawBsonDocument) operation.getDocument("o");
    return new DocumentWrite(
        at,
        millis,
        type,
        namespace.substring(namespace.indexOf('.') + 1),
        operation.get("ui") instanceof BsonBinary uuid ? hex(uuid) : "",
        sender,
        type == EventType.UPDATE ? (RawBsonDocument) operation.getDocument("o2") : body,
        body,
        false);
  }

  static String hex(BsonBinary uuid) {
    return HexFormat.of().formatHex(uuid.getData());
  }

  private static String text(BsonDocument document, String field) {
    return document.getString(field).getValue();
  }
}
