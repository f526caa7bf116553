package io.setkeeper.server.seed;

import com.mongodb.MongoCommandException;
import com.mongodb.MongoException;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.InsertManyOptions;
import io.setkeeper.mongodb.Databases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonReader;
import org.bson.BsonString;
import org.bson.BsonType;
import org.bson.RawBsonDocument;

/**
 * The loader of one collection or view: it creates it, inserts its documents in batches, and builds
 * its indexes.
 */
final class CollectionLoader {
  /** The beginning of the name under which a time series stores its documents. */
  static final String BUCKETS = "system.buckets.";

  private static final int NAMESPACE_EXISTS = 48;
  private static final String KEEP_TIMESTAMPS = "bypassEmptyTsReplacement";
  private static final int BATCH_DOCUMENTS = 5_000;
  private static final int BATCH_BYTES = 4 << 20;
  private static final long REPORT_NANOS = Duration.ofSeconds(5).toNanos();

  private final MongoDatabase database;
  private final String name;
  private final CollectionMetadata metadata;
  private final Consumer<String> out;
  private final List<RawBsonDocument> batch = new ArrayList<>();
  private boolean existed;
  private int bytes;
  private long count;
  private long reported = System.nanoTime();

  CollectionLoader(
      MongoDatabase database, String name, CollectionMetadata metadata, Consumer<String> out) {
    this.database = database;
    this.name = name;
    this.metadata = metadata;
    this.out = out;
  }

  /** Whether a collection has an application's data. Users, roles and the oplog are not loaded. */
  static boolean isLoaded(String database, String name) {
    return !database.isEmpty()
        && Databases.isOfUser(database)
        && !name.startsWith("$")
        && (!name.startsWith("system.") || name.equals("system.js"));
  }

  /** The name of a collection, given the name under which its documents are stored. */
  static String withoutBuckets(String stored) {
    return stored.startsWith(BUCKETS) ? stored.substring(BUCKETS.length()) : stored;
  }

  /** The name under which the documents of a collection are stored. */
  static String stored(String name, CollectionMetadata metadata) {
    return metadata.hasOption("timeseries") ? BUCKETS + name : name;
  }

  /** Creates the collection, unless it exists. */
  void create() {
    BsonDocument command = new BsonDocument("create", new BsonString(name));
    command.putAll(metadata.options());
    try {
      database.runCommand(command);
    } catch (MongoCommandException e) {
      if (e.getErrorCode() != NAMESPACE_EXISTS) {
        throw e;
      }
      existed = true;
    }
  }

  void add(RawBsonDocument document) {
    if (hasEmptyTimestamp(document) && insertVerbatim(document)) {
      return;
    }
    batch.add(document);
    bytes += document.getByteBuffer().remaining();
    if (bytes >= BATCH_BYTES || batch.size() >= BATCH_DOCUMENTS) {
      flush();
      if (System.nanoTime() - reported > REPORT_NANOS) {
        report(" so far");
      }
    }
  }

  private static boolean hasEmptyTimestamp(RawBsonDocument document) {
    try (BsonReader fields = document.asBsonReader()) {
      fields.readStartDocument();
      while (fields.readBsonType() != BsonType.END_OF_DOCUMENT) {
        fields.skipName();
        if (fields.getCurrentBsonType() != BsonType.TIMESTAMP) {
          fields.skipValue();
        } else if (fields.readTimestamp().getValue() == 0) {
          return true;
        }
      }
      return false;
    }
  }

  /**
   * Inserts a document whose empty timestamp a plain insert would replace by the current time.
   *
   * @return false if this version of MongoDB can't do that
   */
  private boolean insertVerbatim(RawBsonDocument document) {
    flush();
    BsonDocument command =
        new BsonDocument("insert", new BsonString(stored(name, metadata)))
            .append("documents", new BsonArray(List.of(document)))
            .append("writeConcern", database.getWriteConcern().asDocument())
            .append("bypassDocumentValidation", BsonBoolean.valueOf(mayHaveValidator()))
            .append(KEEP_TIMESTAMPS, BsonBoolean.TRUE);
    try {
      BsonArray errors =
          database.runCommand(command, BsonDocument.class).getArray("writeErrors", new BsonArray());
      if (!errors.isEmpty()) {
        throw new MongoException(errors.getFirst().asDocument().getString("errmsg").getValue());
      }
      count++;
      return true;
    } catch (MongoCommandException e) {
      if (!e.getErrorMessage().contains(KEEP_TIMESTAMPS)) {
        throw e;
      }
      return false;
    }
  }

  /** Inserts the added documents. They may be older than the validator of their collection. */
  void flush() {
    if (!batch.isEmpty()) {
      database
          .getCollection(stored(name, metadata), RawBsonDocument.class)
          .insertMany(batch, new InsertManyOptions().bypassDocumentValidation(mayHaveValidator()));
    }
    count += batch.size();
    batch.clear();
    bytes = 0;
  }

  /** To bypass a validator takes a right that the role readWrite lacks. */
  private boolean mayHaveValidator() {
    return metadata.hasOption("validator") || (existed && !metadata.hasOption("timeseries"));
  }

  /** Inserts the last documents, and builds the indexes. */
  void finish() {
    flush();
    List<BsonDocument> indexes = metadata.indexes();
    if (!indexes.isEmpty()) {
      database.runCommand(
          new BsonDocument("createIndexes", new BsonString(name))
              .append("indexes", new BsonArray(indexes))
              .append("ignoreUnknownIndexOptions", BsonBoolean.TRUE));
      for (BsonDocument built : database.getCollection(name).listIndexes(BsonDocument.class)) {
        indexes.stream()
            .filter(it -> it.getString("name").equals(built.get("name")))
            .forEach(it -> reportIgnoredOptions(it, built));
      }
    }
    report("");
  }

  /** MongoDB also omits the simple collation, and some options that are false. */
  private void reportIgnoredOptions(BsonDocument wanted, BsonDocument built) {
    wanted.forEach((option, value) -> {
      if (!built.containsKey(option)
          && !option.equals("collation")
          && !value.equals(BsonBoolean.FALSE)) {
        out.accept(
            "seed: %s.%s: MongoDB ignores the option %s of index %s"
                .formatted(database.getName(), name, option, built.getString("name").getValue()));
      }
    });
  }

  private void report(String end) {
    reported = System.nanoTime();
    String what =
        metadata.hasOption("viewOn")
            ? "a view"
            : "%d %s%s"
                .formatted(
                    count,
                    metadata.hasOption("timeseries") ? "bucket" : "document",
                    count == 1 ? "" : "s");
    out.accept("seed: %s.%s: %s%s".formatted(database.getName(), name, what, end));
  }
}
