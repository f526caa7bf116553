package io.setkeeper.repository.log;

import java.util.HashMap;
import java.util.Map;
import org.bson.BsonTimestamp;

/**
 * The deletes in GridFS buckets. A driver deletes a file's document, and then its chunks. Often
 * only the chunks are numerous enough for a burst, which must then begin at its first file.
 */
final class GridFsDeletes {
  private static final String FILES = ".files";
  private static final String CHUNKS = ".chunks";

  /** Deletes of files that no delete of chunks has followed yet. */
  private record Pending(BsonTimestamp first, long lastMillis) {}

  // The keys of both maps are the namespaces of the chunks.
  private final Map<String, Pending> pending = new HashMap<>();
  private final Map<String, String> files = new HashMap<>();

  /** Notes a delete in any collection, and returns where the operation that it belongs to began. */
  BsonTimestamp delete(String namespace, BsonTimestamp at, long now) {
    if (namespace.endsWith(FILES) && Namespaces.collection(namespace).endsWith(FILES)) {
      String chunks = namespace.substring(0, namespace.length() - FILES.length()) + CHUNKS;
      files.put(chunks, namespace);
      pending.put(chunks, new Pending(takeStart(chunks, at, now), now));
      return at;
    }
    return takeStart(namespace, at, now);
  }

  private BsonTimestamp takeStart(String chunks, BsonTimestamp at, long now) {
    Pending earlier = pending.remove(chunks);
    return earlier != null
            && now - earlier.lastMillis() <= BurstDetector.PAUSE
            && earlier.first().compareTo(at) < 0
        ? earlier.first()
        : at;
  }

  /** Adds the namespace of the files to a burst of deletes, if it deleted chunks. */
  OplogEvent classify(OplogEvent burst) {
    return burst.withDetail(files.getOrDefault(burst.namespace(), burst.detail()));
  }
}
