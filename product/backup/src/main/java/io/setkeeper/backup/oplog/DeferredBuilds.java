package io.setkeeper.backup.oplog;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * The index builds that a restore of collections leaves out of its replay, because it builds those
 * indexes on the target anyway. Used by one thread.
 *
 * <p>Why this is safe: a replay finds documents by {@code _id}, and enforces no unique index. So
 * only a command that names an index needs it, and the build of such an index is replayed.
 */
final class DeferredBuilds {
  /** The entry that ended each build, by the build's UUID. */
  private final Map<BsonValue, BsonDocument> ends = new LinkedHashMap<>();

  /** Adds a build that both starts and ends in the replayed oplog. */
  void add(BsonValue build, BsonDocument end) {
    ends.put(build, end.clone());
  }

  /** Removes the builds whose index a {@code dropIndexes} or {@code collMod} entry may change. */
  void removeNeededBy(BsonDocument entry) {
    BsonValue index = entry.getDocument("o").get("index");
    if (index == null) {
      return;
    }
    BsonValue name = index.isDocument() ? index.asDocument().get("name") : index;
    boolean isOne = name instanceof BsonString text && !text.getValue().equals("*");
    ends.values()
        .removeIf(end ->
            end.getBinary("ui").equals(entry.get("ui"))
                && indexes(end).anyMatch(it -> !isOne || it.getString("name").equals(name)));
  }

  boolean contains(BsonValue build) {
    return ends.containsKey(build);
  }

  /** Passes on the collection's UUID and the definition of each index whose build succeeded. */
  void forEachIndex(BiConsumer<BsonValue, BsonDocument> to) {
    for (BsonDocument end : ends.values()) {
      if (end.getDocument("o").containsKey("commitIndexBuild")) {
        indexes(end).forEach(it -> to.accept(end.getBinary("ui"), it));
      }
    }
  }

  private static Stream<BsonDocument> indexes(BsonDocument end) {
    return end.getDocument("o").getArray("indexes", new BsonArray()).stream()
        .map(BsonValue::asDocument);
  }
}
