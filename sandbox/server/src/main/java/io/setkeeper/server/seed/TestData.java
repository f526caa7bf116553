package io.setkeeper.server.seed;

import com.mongodb.ConnectionString;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import io.setkeeper.mongodb.Databases;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.RawBsonDocument;
import org.bson.json.JsonMode;
import org.bson.json.JsonWriterSettings;

/** The users' databases in a replica set or a sharded cluster for tests. Used by one thread. */
public final class TestData implements AutoCloseable {
  private final String uri;
  private final MongoClient client;
  private final List<DumpedCollection> saved = new ArrayList<>();
  private ShardLayout layout = ShardLayout.NONE;

  /** Connects to a set. */
  public TestData(String uri) {
    this.uri = uri;
    this.client = MongoClients.create(uri);
  }

  String uri() {
    return uri;
  }

  /** The database that MongoDB's tools use with this connection string. */
  String defaultDatabase() {
    return Objects.requireNonNullElse(new ConnectionString(uri).getDatabase(), "test");
  }

  MongoDatabase database(String name) {
    return client.getDatabase(name).withWriteConcern(WriteConcern.MAJORITY);
  }

  /** Whether there is no database. */
  public boolean isEmpty() {
    return Databases.of(client).isEmpty();
  }

  /**
   * Saves the present data in a directory, to return to it later. Seed scripts can't simply run
   * again: they take seconds, create other ids, and fail on the users that they have created.
   */
  public void save(Path directory) throws IOException {
    saved.clear();
    layout = ShardLayout.read(client);
    Files.createDirectories(directory);
    for (MongoDatabase database : Databases.of(client)) {
      for (BsonDocument collection : collections(database)) {
        Path documents = directory.resolve(saved.size() + ".bson");
        Path metadata = directory.resolve(saved.size() + ".metadata.json");
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(documents))) {
          if (!isView(collection)) {
            collection.put(
                "indexes",
                new BsonArray(
                    database
                        .getCollection(name(collection))
                        .listIndexes(BsonDocument.class)
                        .into(new ArrayList<>())));
            for (RawBsonDocument document : stored(database, collection).find()) {
              ByteBuffer bytes = document.getByteBuffer().asNIO();
              byte[] copy = new byte[bytes.remaining()];
              bytes.get(copy);
              out.write(copy);
            }
          }
        }
        Files.writeString(
            metadata,
            collection.toJson(JsonWriterSettings.builder().outputMode(JsonMode.EXTENDED).build()));
        saved.add(
            new DumpedCollection(
                database.getName(), name(collection), List.of(documents, metadata)));
      }
    }
  }

  /** Drops every database, and loads what was saved. */
  public void resetDatabases() throws IOException {
    Databases.of(client).forEach(MongoDatabase::drop);
    // A cluster does not list a database without collections, which has a primary shard too.
    ShardLayout.read(client)
        .databases()
        .forEach(it -> client.getDatabase(it.getString("_id")).drop());
    layout.restoreDatabases(client);
    loadSaved();
  }

  /** Deletes every document, and loads what was saved. Indexes and change streams stay. */
  public void resetDocuments() throws IOException {
    for (MongoDatabase database : Databases.of(client)) {
      for (BsonDocument collection : collections(database)) {
        if (!isView(collection)) {
          stored(database, collection).deleteMany(new BsonDocument());
        }
      }
    }
    loadSaved();
  }

  private void loadSaved() throws IOException {
    for (DumpedCollection collection : saved) {
      collection.load(this, _ -> {});
    }
    layout.restoreCollections(client);
  }

  private static List<BsonDocument> collections(MongoDatabase database) {
    return database.listCollections(BsonDocument.class).into(new ArrayList<>()).stream()
        .filter(it -> CollectionLoader.isLoaded(database.getName(), name(it)))
        .toList();
  }

  private static MongoCollection<RawBsonDocument> stored(
      MongoDatabase database, BsonDocument collection) {
    return database.getCollection(
        CollectionLoader.stored(name(collection), new CollectionMetadata(collection)),
        RawBsonDocument.class);
  }

  private static String name(BsonDocument collection) {
    return collection.getString("name").getValue();
  }

  private static boolean isView(BsonDocument collection) {
    return new BsonString("view").equals(collection.get("type"));
  }

  @Override
  public void close() {
    client.close();
  }
}
