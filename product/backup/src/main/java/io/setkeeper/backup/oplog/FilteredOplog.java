package io.setkeeper.backup.oplog;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.bson.BsonBinaryReader;
import org.bson.BsonBinaryWriter;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonNull;
import org.bson.BsonType;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;
import org.bson.codecs.BsonValueCodec;
import org.bson.codecs.DecoderContext;
import org.bson.codecs.EncoderContext;
import org.bson.io.BasicOutputBuffer;
import org.bson.io.ByteBufferBsonInput;

/**
 * The archived oplog without the changes to documents, indexes and options of collections outside a
 * {@link RestoreScope}, and without the {@link DeferredBuilds}.
 *
 * <p>Why an included collection gets the same data as in a whole restore:
 *
 * <ol>
 *   <li>An operation in the oplog records its result, and reads no other collection.
 *   <li>A collection that has an included name at the end has always had it, or was renamed to it.
 *       The first pass finds the UUIDs of the renamed ones, so the second keeps their whole
 *       history. {@code $out} and a rename between databases are logged as inserts and such a
 *       rename.
 *   <li>All collections are still created, renamed and dropped, so each name has the right UUID.
 *   <li>A transaction with several entries keeps all of them, even empty ones, because each points
 *       to the one before.
 * </ol>
 *
 * <p>An index build that began before the base backup must end as it did originally, so its
 * collection keeps its history, too. Unknown operations are kept.
 */
public final class FilteredOplog {
  private static final String APPLY_OPS = "applyOps";
  private static final String BUILD = "indexBuildUUID";
  private static final Set<String> COLLECTION_CHANGES =
      Set.of(
          "collMod",
          "createIndexes",
          "dropIndexes",
          "deleteIndexes",
          "startIndexBuild",
          "commitIndexBuild",
          "abortIndexBuild");

  /** The {@code multiOpType} of a batch of retryable inserts, which is no transaction. */
  private static final BsonValue APPLIED_SEPARATELY = new BsonInt32(1);

  private static final BsonValueCodec VALUES = new BsonValueCodec();

  private final OpTime after;
  private final LaterEntries archive;
  private final RestoreScope scope;
  private final DeferredBuilds deferred = new DeferredBuilds();
  private final Set<BsonValue> keptUuids = new HashSet<>();
  private final Set<BsonValue> openBuilds = new HashSet<>();

  private FilteredOplog(OpTime after, LaterEntries archive, RestoreScope scope) {
    this.after = after;
    this.archive = archive;
    this.scope = scope;
  }

  /** Makes the first pass over the entries after a position. */
  public static FilteredOplog after(OpTime after, LaterEntries archive, RestoreScope scope)
      throws InterruptedException {
    FilteredOplog oplog = new FilteredOplog(after, archive, scope);
    var _ = archive.read(after, oplog::survey);
    return oplog;
  }

  /** Whether the changes to a collection with this name and UUID are kept. */
  public boolean needs(String namespace, BsonValue uuid) {
    return scope.includes(namespace) || keptUuids.contains(uuid);
  }

  /**
   * Makes the second pass, and returns the last entry that it has passed on, or else the position.
   *
   * @param copied the base backup's last entry. Up to it, a dropped entry becomes a no-op, which
   *     overwrites the original in the files.
   * @param deferredIndexes see {@link RestoreScope#filter}
   * @throws BackupFailure if the archive lacks that entry
   */
  public OpTime read(
      OpTime copied,
      BiConsumer<BsonValue, BsonDocument> deferredIndexes,
      Consumer<RawBsonDocument> to)
      throws InterruptedException {
    deferred.forEachIndex(deferredIndexes);
    AtomicReference<Optional<RawBsonDocument>> last = new AtomicReference<>(Optional.empty());
    AtomicBoolean isAfterCopy = new AtomicBoolean(after.equals(copied));
    var _ =
        archive.read(
            after,
            entry -> {
              Optional<RawBsonDocument> kept = filter(entry);
              if (!isAfterCopy.get()) {
                kept = kept.or(() -> Optional.of(noop(entry)));
                isAfterCopy.set(Entries.position(entry).equals(copied));
              }
              kept.ifPresent(to.andThen(it -> last.set(Optional.of(it))));
            });
    if (!isAfterCopy.get()) {
      throw new BackupFailure("the archived oplog lacks the entry of " + copied.words());
    }
    return last.get().map(Entries::position).orElse(after);
  }

  private static RawBsonDocument noop(RawBsonDocument instead) {
    BsonDocument noop = BsonDocument.parse("{op: 'n', ns: '', o: {msg: 'omitted'}}");
    List.of("ts", "t", "v", "wall").forEach(it -> noop.put(it, instead.get(it)));
    return new RawBsonDocument(noop, new BsonDocumentCodec());
  }

  private void survey(BsonDocument operation) {
    if (!text(operation, "op").equals("c")) {
      return;
    }
    BsonDocument command = operation.getDocument("o");
    switch (command.getFirstKey()) {
      case APPLY_OPS -> command.getArray(APPLY_OPS).forEach(it -> survey(it.asDocument()));
      case "renameCollection" -> {
        if (scope.includes(text(command, "to"))) {
          keptUuids.add(operation.getBinary("ui"));
        }
      }
      case "startIndexBuild" -> openBuilds.add(command.getBinary(BUILD));
      case "commitIndexBuild", "abortIndexBuild" -> {
        if (!openBuilds.remove(command.getBinary(BUILD))) {
          keptUuids.add(operation.getBinary("ui"));
        } else if (scope.defersIndexes()
            && !RestoreScope.isInternal(
                text(operation, "ns").replace(".$cmd", ""), text(command, command.getFirstKey()))) {
          deferred.add(command.getBinary(BUILD), operation);
        }
      }
      case "collMod", "dropIndexes", "deleteIndexes" -> deferred.removeNeededBy(operation);
      default -> {}
    }
  }

  private Optional<RawBsonDocument> filter(RawBsonDocument operation) {
    return switch (text(operation, "op")) {
      case "i", "u", "d" -> keepIfNeeded(operation, text(operation, "ns"));
      case "c" -> filterCommand(operation, operation.getDocument("o"));
      default -> Optional.of(operation);
    };
  }

  private Optional<RawBsonDocument> filterCommand(RawBsonDocument entry, BsonDocument command) {
    if (command.containsKey(BUILD) && deferred.contains(command.getBinary(BUILD))) {
      return Optional.empty();
    }
    String name = command.getFirstKey();
    if (COLLECTION_CHANGES.contains(name)) {
      return keepIfNeeded(entry, text(entry, "ns").replace("$cmd", text(command, name)));
    }
    if (!name.equals(APPLY_OPS)) {
      return Optional.of(entry);
    }
    List<RawBsonDocument> kept = new ArrayList<>();
    command.getArray(APPLY_OPS).forEach(it -> filter((RawBsonDocument) it).ifPresent(kept::add));
    return kept.isEmpty() && !isChained(entry, command)
        ? Optional.empty()
        : Optional.of(withOperations(entry, kept));
  }

  private Optional<RawBsonDocument> keepIfNeeded(RawBsonDocument operation, String namespace) {
    return Optional.of(operation).filter(it -> needs(namespace, it.get("ui", BsonNull.VALUE)));
  }

  /** Whether its transaction has other entries. */
  private static boolean isChained(BsonDocument entry, BsonDocument command) {
    return command.containsKey("partialTxn")
        || command.containsKey("prepare")
        || (entry.get("prevOpTime") instanceof BsonDocument previous
            && previous.getTimestamp("ts").getValue() != 0
            && !APPLIED_SEPARATELY.equals(entry.get("multiOpType")));
  }

  /** The operations keep their bytes: see {@link Entries}. */
  private static RawBsonDocument withOperations(
      RawBsonDocument entry, List<RawBsonDocument> operations) {
    try (BasicOutputBuffer buffer = new BasicOutputBuffer(Entries.size(entry));
        BsonBinaryWriter writer = new BsonBinaryWriter(buffer)) {
      rewrite(reader(entry), writer, operations);
      return new RawBsonDocument(buffer.toByteArray());
    }
  }

  private static void rewrite(
      BsonBinaryReader reader, BsonBinaryWriter writer, List<RawBsonDocument> operations) {
    reader.readStartDocument();
    writer.writeStartDocument();
    while (reader.readBsonType() != BsonType.END_OF_DOCUMENT) {
      String field = reader.readName();
      writer.writeName(field);
      switch (field) {
        case "o" -> rewrite(reader, writer, operations);
        case APPLY_OPS -> {
          reader.skipValue();
          writer.writeStartArray();
          operations.forEach(it -> writer.pipe(reader(it)));
          writer.writeEndArray();
        }
        default ->
            VALUES.encode(
                writer,
                VALUES.decode(reader, DecoderContext.builder().build()),
                EncoderContext.builder().build());
      }
    }
    reader.readEndDocument();
    writer.writeEndDocument();
  }

  private static BsonBinaryReader reader(RawBsonDocument document) {
    return new BsonBinaryReader(new ByteBufferBsonInput(document.getByteBuffer()));
  }

  private static String text(BsonDocument document, String field) {
    return document.getString(field).getValue();
  }
}
