package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/** Queries whose whole result fits into one reply. They read what a majority has. */
record Queries(Commands server) {
  /** The documents of a collection that match a filter. */
  List<BsonDocument> find(String database, String collection, BsonDocument filter) {
    return committed(
        database,
        new BsonDocument("find", new BsonString(collection))
            .append("filter", filter)
            .append("batchSize", new BsonInt32(Integer.MAX_VALUE)));
  }

  /**
   * The result of a pipeline on a collection of the database config. A router that knows of no
   * shard answers every pipeline with nothing, so the shards themselves need {@link #find}.
   */
  List<BsonDocument> config(String collection, String pipeline) {
    return committed(
        "config",
        new BsonDocument("aggregate", new BsonString(collection))
            .append("pipeline", BsonArray.parse(pipeline))
            .append("cursor", oneBatch()));
  }

  /** The collections and views of a database. */
  List<BsonDocument> collections(String database) {
    return all(
        database,
        new BsonDocument("listCollections", new BsonInt32(1)).append("cursor", oneBatch()));
  }

  /** The texts in an array of a document. */
  static Set<String> texts(BsonDocument document, String field) {
    return document.getArray(field, new BsonArray()).stream()
        .map(it -> it.asString().getValue())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** A text that the document must have. */
  static String text(BsonDocument document, String field) {
    return document.getString(field).getValue();
  }

  private static BsonDocument oneBatch() {
    return new BsonDocument("batchSize", new BsonInt32(Integer.MAX_VALUE));
  }

  private List<BsonDocument> committed(String database, BsonDocument command) {
    return all(
        database,
        command.append("readConcern", new BsonDocument("level", new BsonString("majority"))));
  }

  private List<BsonDocument> all(String database, BsonDocument command) {
    BsonDocument cursor = server.ask(database, command).getDocument("cursor", new BsonDocument());
    if (Replies.integer(cursor, "id", -1) != 0) {
      throw new MongoException(
          "the answer to %s in %s is not complete".formatted(command.getFirstKey(), database));
    }
    return Replies.documents(cursor, "firstBatch").toList();
  }
}
