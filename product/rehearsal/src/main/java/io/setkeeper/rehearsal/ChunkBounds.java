package io.setkeeper.rehearsal;

import com.mongodb.MongoNamespace;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Collation;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Sorts;
import io.setkeeper.remote.CommandException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.BsonMaxKey;
import org.bson.BsonMinKey;
import org.bson.BsonValue;
import org.bson.Document;
import org.jspecify.annotations.Nullable;

/**
 * The removal of the original's values from a scrubbed sharded cluster: the bounds of its chunks,
 * which are shard keys of original documents, and the orphaned documents, which no script reaches.
 *
 * <p>Each bound moves up to the next key that the scrubbed data has. The range between the two is
 * empty, so no document changes its shard. The bounds of zones stay, because a person declared
 * them.
 *
 * @param router a client of the cluster, whose balancer is stopped
 * @param shards a client of each shard
 */
record ChunkBounds(RunningCopy copy, CopyClient router, List<CopyClient> shards) {
  private record Chunk(BsonDocument min, BsonDocument max, String shard) {}

  void replace() throws InterruptedException {
    deleteOrphans();
    for (BsonDocument collection : config("collections").find().into(new ArrayList<>())) {
      if (!collection.getString("_id").getValue().startsWith("config.")) {
        replace(collection);
      }
    }
    deleteOrphans();
  }

  private MongoCollection<BsonDocument> config(String name) {
    return router.client().getDatabase("config").getCollection(name, BsonDocument.class);
  }

  private void deleteOrphans() throws InterruptedException {
    for (CopyClient shard : shards) {
      var _ = shard.admin(new Document("setParameter", 1).append("orphanCleanupDelaySecs", 0));
      if (hasOrphans(shard)) {
        copy.progress().println("Deleting orphaned documents");
        // A deletion that already waits gets the new delay only from the next election.
        var _ = shard.admin(new Document("replSetStepDown", 1).append("force", true));
        copy.await("The orphaned documents are not deleted", () -> !hasOrphans(shard));
      }
    }
  }

  private static boolean hasOrphans(CopyClient shard) {
    return Stream.of("migrationCoordinators", "rangeDeletions")
        .anyMatch(
            it -> shard.client().getDatabase("config").getCollection(it).countDocuments() > 0);
  }

  private void replace(BsonDocument collection) {
    String name = collection.getString("_id").getValue();
    List<Chunk> chunks =
        config("chunks")
            .find(Filters.eq("uuid", collection.get("uuid")))
            .sort(Sorts.ascending("min"))
            .map(it ->
                new Chunk(
                    it.getDocument("min"), it.getDocument("max"), it.getString("shard").getValue()))
            .into(new ArrayList<>());
    if (chunks.size() < 2) {
      return;
    }
    copy.progress().println("Replacing the chunk bounds of " + name);
    Set<BsonDocument> zoneBounds = new HashSet<>();
    for (BsonDocument zone : config("tags").find(Filters.eq("ns", name)).into(new ArrayList<>())) {
      zoneBounds.addAll(List.of(zone.getDocument("min"), zone.getDocument("max")));
    }
    KeyIndex index = KeyIndex.of(router, name, collection.getDocument("key"));
    Chunk previous = chunks.getFirst();
    for (Chunk chunk : chunks.subList(1, chunks.size())) {
      previous =
          zoneBounds.contains(chunk.min())
              ? chunk
              : moveBound(name, previous, chunk, index.firstKeyIn(chunk));
    }
  }

  /** Gives the range before a chunk's first key to the previous chunk, and returns the last one. */
  private Chunk moveBound(String name, Chunk previous, Chunk chunk, Optional<BsonDocument> first) {
    if (first.isPresent() && isSame(first.get(), chunk.min())) {
      return chunk;
    }
    BsonDocument bound = first.orElse(chunk.max());
    if (first.isPresent()) {
      var _ = router.admin(new Document("split", name).append("middle", bound));
    }
    if (!chunk.shard().equals(previous.shard())) {
      var _ =
          router.admin(
              new Document("moveChunk", name)
                  .append("bounds", List.of(chunk.min(), bound))
                  .append("to", previous.shard())
                  .append("_waitForDelete", true));
    }
    var _ =
        router.admin(
            new Document("mergeChunks", name).append("bounds", List.of(previous.min(), bound)));
    return first.isPresent()
        ? new Chunk(bound, chunk.max(), chunk.shard())
        : new Chunk(previous.min(), bound, previous.shard());
  }

  /** MongoDB compares numbers by their value, whatever their type. */
  private static boolean isSame(@Nullable BsonValue one, @Nullable BsonValue other) {
    if (one == null || other == null) {
      return false;
    }
    if (one.isNumber() && other.isNumber()) {
      return one.asNumber().doubleValue() == other.asNumber().doubleValue()
          && one.asNumber().longValue() == other.asNumber().longValue();
    }
    if (one.isDocument() && other.isDocument()) {
      BsonDocument fields = other.asDocument();
      return one.asDocument().keySet().equals(fields.keySet())
          && one.asDocument().entrySet().stream()
              .allMatch(it -> isSame(it.getValue(), fields.get(it.getKey())));
    }
    return one.equals(other);
  }

  /**
   * An index that begins with a collection's shard key. For a hashed field, its keys have the hash,
   * as the bounds do.
   */
  private record KeyIndex(
      MongoCollection<BsonDocument> collection, BsonDocument shardKey, BsonDocument index) {
    static KeyIndex of(CopyClient router, String name, BsonDocument shardKey) {
      MongoNamespace namespace = new MongoNamespace(name);
      MongoCollection<BsonDocument> collection =
          router
              .client()
              .getDatabase(namespace.getDatabaseName())
              .getCollection(namespace.getCollectionName(), BsonDocument.class);
      for (BsonDocument index :
          collection.listIndexes(BsonDocument.class).into(new ArrayList<>())) {
        if (supports(index, shardKey)) {
          return new KeyIndex(collection, shardKey, index);
        }
      }
      throw new CommandException(
          "The chunk bounds of %s can't be replaced, because it has no index on its shard key"
              .formatted(name),
          "Create one in the script: createIndex(%s)".formatted(shardKey.toJson()));
    }

    private static boolean supports(BsonDocument index, BsonDocument shardKey) {
      BsonDocument key = index.getDocument("key");
      List<String> fields = List.copyOf(shardKey.keySet());
      return Stream.of("sparse", "partialFilterExpression", "collation", "hidden")
              .noneMatch(index::containsKey)
          && key.keySet().stream().limit(fields.size()).toList().equals(fields)
          && fields.stream().allMatch(it -> isSame(key.get(it), shardKey.get(it)));
    }

    Optional<BsonDocument> firstKeyIn(Chunk chunk) {
      BsonDocument key =
          collection
              .find()
              .hintString(index.getString("name").getValue())
              .collation(Collation.builder().locale("simple").build())
              .min(extended(chunk.min()))
              .max(extended(chunk.max()))
              .returnKey(true)
              .first();
      if (key == null) {
        return Optional.empty();
      }
      BsonDocument prefix = new BsonDocument();
      shardKey.keySet().forEach(it -> prefix.put(it, key.get(it)));
      return Optional.of(prefix);
    }

    /** The first key of the index that begins with a bound. */
    private BsonDocument extended(BsonDocument bound) {
      BsonDocument key = bound.clone();
      index
          .getDocument("key")
          .forEach((field, order) ->
              key.putIfAbsent(
                  field,
                  order.isNumber() && order.asNumber().doubleValue() < 0
                      ? new BsonMaxKey()
                      : new BsonMinKey()));
      return key;
    }
  }
}
