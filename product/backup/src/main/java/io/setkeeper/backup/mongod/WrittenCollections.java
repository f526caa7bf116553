package io.setkeeper.backup.mongod;

import io.setkeeper.mongodb.Databases;
import java.util.HashSet;
import java.util.Set;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonTimestamp;
import org.bson.BsonValue;

/**
 * The collections that a replay may write to: those that its entries name, and MongoDB's own. Pure,
 * and used by one thread.
 */
final class WrittenCollections {
  private final BsonTimestamp checkpoint;
  private final Set<BsonValue> uuids = new HashSet<>();
  private boolean areUnknown;

  /**
   * @param checkpoint the time after which the replay begins
   */
  WrittenCollections(BsonTimestamp checkpoint) {
    this.checkpoint = checkpoint;
  }

  /** For a replay whose entries don't name all that it changes. */
  static WrittenCollections any() {
    WrittenCollections all = new WrittenCollections(new BsonTimestamp(0));
    all.areUnknown = true;
    return all;
  }

  /** Takes note of an entry of the replay. */
  void add(BsonDocument entry) {
    BsonValue uuid = entry.get("ui");
    if (uuid != null) {
      uuids.add(uuid);
    }
    if (!entry.getString("op").getValue().equals("c")) {
      return;
    }
    if (entry.getDocument("o").get("applyOps") instanceof BsonArray operations) {
      operations.forEach(it -> add(it.asDocument()));
    }
    // A transaction applies its earlier entries only at its commit.
    if (entry.get("prevOpTime") instanceof BsonDocument previous) {
      BsonTimestamp time = previous.getTimestamp("ts");
      areUnknown |= time.getValue() != 0 && time.compareTo(checkpoint) <= 0;
    }
  }

  boolean contains(Collections.Collection collection) {
    return areUnknown
        || !Databases.isOfUser(collection.database())
        || collection.uuid().map(uuids::contains).orElse(true);
  }
}
