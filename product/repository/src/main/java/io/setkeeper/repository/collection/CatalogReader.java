package io.setkeeper.repository.collection;

import com.mongodb.ReadConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.connection.ClusterType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.bson.BsonDocument;
import org.bson.RawBsonDocument;
import org.bson.conversions.Bson;

/**
 * The reader of the collections' definitions, from a primary or a router.
 *
 * @param deferred present for a restored replica set
 */
public record CatalogReader(MongoClient client, Optional<DeferredIndexes> deferred) {
  public CatalogReader(MongoClient client) {
    this(client, Optional.empty());
  }

  public List<String> names(String database) {
    return client.getDatabase(database).listCollectionNames().into(new ArrayList<>()).stream()
        .sorted()
        .toList();
  }

  public Optional<CollectionInfo> find(CollectionName name) {
    return Optional.ofNullable(
            client
                .getDatabase(name.database())
                .listCollections(BsonDocument.class)
                .filter(Filters.eq("name", name.collection()))
                .first())
        .map(entry -> describe(name, entry));
  }

  private CollectionInfo describe(CollectionName name, BsonDocument entry) {
    List<BsonDocument> indexes = new ArrayList<>();
    if (entry.getString("type").getValue().equals("collection")) {
      documents(name).listIndexes(BsonDocument.class).into(indexes);
      indexes.removeIf(
          it -> it.containsKey("clustered") || it.getString("name").getValue().equals("_id_"));
      deferred.ifPresent(it -> indexes.addAll(it.of(entry.getDocument("info").getBinary("uuid"))));
    }
    Bson isSharded =
        Filters.and(
            Filters.eq(name.toString()),
            Filters.ne("unsplittable", true),
            Filters.ne("dropped", true));
    return new CollectionInfo(
        name,
        entry,
        indexes,
        config("collections", isSharded),
        config("tags", Filters.eq("ns", name.toString())).isPresent());
  }

  private Optional<BsonDocument> config(String collection, Bson filter) {
    return isSharded()
        ? Optional.ofNullable(
            documents(new CollectionName("config", collection))
                .find(filter, BsonDocument.class)
                .first())
        : Optional.empty();
  }

  /** The bytes and the number of a collection's documents, as {@code size} and {@code max}. */
  public BsonDocument usage(CollectionName name) {
    BsonDocument sums =
        BsonDocument.parse(
            "{$group: {_id: null, size: {$sum: {$bsonSize: '$$ROOT'}}, max: {$sum: 1}}}");
    return Objects.requireNonNullElseGet(
        documents(name).aggregate(List.of(sums), BsonDocument.class).first(), BsonDocument::new);
  }

  public List<String> databases() {
    return client.listDatabaseNames().into(new ArrayList<>());
  }

  /** Whether the servers are routers. The client knows that after its first command. */
  public boolean isSharded() {
    return client.getClusterDescription().getType() == ClusterType.SHARDED;
  }

  /** The default read concern may be {@code available}, which returns orphaned documents. */
  public MongoCollection<RawBsonDocument> documents(CollectionName name) {
    return client
        .getDatabase(name.database())
        .getCollection(name.collection(), RawBsonDocument.class)
        .withReadConcern(ReadConcern.LOCAL);
  }
}
