package io.setkeeper.rehearsal;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import java.util.ArrayList;
import java.util.regex.Pattern;

/**
 * The documents that MongoDB keeps in the database {@code config} of a replica set. An initial sync
 * copies them, and some have users' values: the images of {@code findAndModify}, pre-images,
 * sampled queries, and the chunk bounds in the routing caches and in the balancer's logs.
 *
 * <p>So every collection is emptied, unless it is known to be needed and to have no such values.
 * {@code chunks} is the exception: see {@link ChunkBounds}.
 */
record ServerRecords(MongoClient set) {
  private static final Pattern NEEDED =
      Pattern.compile(
          String.join(
              "|",
              "system\\.(?!preimages).*",
              "version|settings|clusterParameters|vectorClock|external_validation_keys",
              "transactions|transaction_coordinators|.*_critical_sections|locks|lockpings",
              "shards|mongos|databases|collections|chunks|tags|placementHistory",
              "csrs\\.indexes|shard\\..*|cache\\.databases"));

  void delete() {
    MongoDatabase config = set.getDatabase("config");
    for (String name : config.listCollectionNames().into(new ArrayList<>())) {
      if (!NEEDED.matcher(name).matches()) {
        var _ = config.getCollection(name).deleteMany(Filters.empty());
      }
    }
  }
}
