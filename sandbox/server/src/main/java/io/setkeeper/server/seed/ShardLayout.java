package io.setkeeper.server.seed;

import com.mongodb.client.MongoClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bson.Document;

/**
 * Where a sharded cluster has the users' data. A dropped database loses that too. The layout of a
 * replica set is empty.
 *
 * @param databases their entries in {@code config.databases}
 */
record ShardLayout(List<Document> databases, List<Sharded> collections) {
  static final ShardLayout NONE = new ShardLayout(List.of(), List.of());

  /**
   * A sharded collection: its entries in {@code config.collections}, {@code chunks} and {@code
   * tags}.
   */
  record Sharded(Document entry, List<Document> chunks, List<Document> zones) {
    String namespace() {
      return entry.getString("_id");
    }
  }

  static ShardLayout read(MongoClient client) {
    if (!"isdbgrid".equals(run(client, new Document("isMaster", 1)).get("msg"))) {
      return NONE;
    }
    return new ShardLayout(
        find(client, "databases", new Document()),
        sharded(client, new Document("$not", new Document("$regex", "^config\\."))));
  }

  /** Creates the databases on their primary shards. They must not exist. */
  void restoreDatabases(MongoClient client) {
    for (Document database : databases) {
      run(
          client,
          new Document("enableSharding", database.get("_id"))
              .append("primaryShard", database.get("primary")));
    }
  }

  /** Shards the collections that are not sharded any more. They must have their indexes. */
  void restoreCollections(MongoClient client) {
    for (Sharded saved : collections) {
      if (sharded(client, saved.namespace()).isEmpty()) {
        run(client, new Document("enableSharding", saved.namespace().replaceFirst("\\..*", "")));
        run(
            client,
            new Document(
                    "shardCollection",
                    saved.namespace().replace("." + CollectionLoader.BUCKETS, "."))
                .append("key", key(saved.entry()))
                .append("unique", saved.entry().getBoolean("unique", false))
                .append("collation", new Document("locale", "simple")));
        restoreChunks(client, saved);
        for (Document zone : saved.zones()) {
          run(
              client,
              new Document("updateZoneKeyRange", saved.namespace())
                  .append("min", zone.get("min"))
                  .append("max", zone.get("max"))
                  .append("zone", zone.get("tag")));
        }
      }
    }
  }

  /** The entry of a time series has the key in the fields of its buckets. */
  private static Document key(Document entry) {
    Document stored = entry.get("key", Document.class);
    if (!(entry.get("timeseriesFields") instanceof Document series)) {
      return stored;
    }
    Document key = new Document();
    stored.forEach((field, order) ->
        key.put(
            field.startsWith("meta")
                ? series.getString("metaField") + field.substring("meta".length())
                : series.getString("timeField"),
            order));
    return key;
  }

  private static void restoreChunks(MongoClient client, Sharded saved) {
    Map<Object, Object> shards = new HashMap<>();
    List<Object> starts = chunksNow(client, saved).stream().map(it -> it.get("min")).toList();
    for (Document chunk : saved.chunks()) {
      shards.put(chunk.get("min"), chunk.get("shard"));
      if (!starts.contains(chunk.get("min"))) {
        run(client, new Document("split", saved.namespace()).append("middle", chunk.get("min")));
      }
    }
    for (Document chunk : chunksNow(client, saved)) {
      Object shard = shards.get(chunk.get("min"));
      if (shard != null && !shard.equals(chunk.get("shard"))) {
        // Documents that are left on the old shard would be in estimated counts.
        run(
            client,
            new Document("moveChunk", saved.namespace())
                .append("bounds", Stream.of("min", "max").map(chunk::get).toList())
                .append("to", shard)
                .append("_waitForDelete", true));
      }
    }
  }

  private static List<Document> chunksNow(MongoClient client, Sharded saved) {
    return sharded(client, saved.namespace()).getFirst().chunks();
  }

  /** From 8.0 on, a collection that was only moved has an entry too, as unsplittable. */
  private static List<Sharded> sharded(MongoClient client, Object namespaces) {
    return find(client, "collections", new Document("_id", namespaces)).stream()
        .filter(entry -> !entry.getBoolean("unsplittable", false))
        .map(entry ->
            new Sharded(
                entry,
                find(client, "chunks", new Document("uuid", entry.get("uuid"))),
                find(client, "tags", new Document("ns", entry.get("_id")))))
        .toList();
  }

  private static List<Document> find(MongoClient client, String collection, Document filter) {
    return client
        .getDatabase("config")
        .getCollection(collection)
        .find(filter)
        .into(new ArrayList<>());
  }

  private static Document run(MongoClient client, Document command) {
    return client.getDatabase("admin").runCommand(command);
  }
}
