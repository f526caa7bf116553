package io.setkeeper.repository.undo;

import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.log.EventId;
import io.setkeeper.repository.log.OplogEvent.EventType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/**
 * The files that an event in a GridFS bucket has inserted or deleted. A file's document and its
 * chunks are written by separate commands, so the event has all writes of each file that it
 * touches.
 */
final class GridFs {
  private static final String FILES = ".files";
  private static final String CHUNKS = ".chunks";

  private final Map<BsonValue, BsonValue> filesOfChunks = new HashMap<>();
  private final Set<BsonValue> files = new HashSet<>();

  /** The event's collection; or both of its bucket, that of the files first. */
  static List<CollectionName> collections(EventId event) {
    CollectionName own = event.collection();
    String name = own.collection();
    if (event.type() == EventType.UPDATE || !(name.endsWith(FILES) || name.endsWith(CHUNKS))) {
      return List.of(own);
    }
    String bucket = name.substring(0, name.lastIndexOf('.'));
    return List.of(own.sibling(bucket + FILES), own.sibling(bucket + CHUNKS));
  }

  static boolean hasChunks(String collection) {
    return collection.endsWith(CHUNKS);
  }

  /** The {@code _id} of the file to which a document of a bucket belongs. */
  static Optional<BsonValue> fileOf(String collection, BsonDocument document) {
    return Optional.ofNullable(document.get(hasChunks(collection) ? "files_id" : "_id"));
  }

  /** Notes the file of a chunk, which the entry of its delete does not name. */
  void addChunk(String collection, BsonDocument chunk) {
    fileOf(collection, chunk).ifPresent(it -> filesOfChunks.put(chunk.get("_id"), it));
  }

  void addFileOf(DocumentWrite write) {
    fileOf(write).ifPresent(files::add);
  }

  boolean hasFileOf(DocumentWrite write) {
    return fileOf(write).filter(files::contains).isPresent();
  }

  private Optional<BsonValue> fileOf(DocumentWrite write) {
    return hasChunks(write.collection()) && write.type() == EventType.DELETE
        ? Optional.ofNullable(filesOfChunks.get(write.id()))
        : fileOf(write.collection(), write.body());
  }
}
