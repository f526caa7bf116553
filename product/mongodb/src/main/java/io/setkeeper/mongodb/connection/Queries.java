package io.setkeeper.mongodb.connection;

import com.mongodb.MongoException;
import com.mongodb.client.model.Filters;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.conversions.Bson;

/**
 * Queries whose whole result fits into one reply. Those of the catalog read what a majority has.
 */
public record Queries(Commands server) {
  /** The documents in a page. They take about 1 MiB of the sidecar's small heap. */
  public static final int PAGE = 1000;

  /** The documents of a collection that match a filter. */
  public List<BsonDocument> find(String database, String collection, BsonDocument filter) {
    return committed(database, findCommand(collection, filter));
  }

  /** The same with the server's default read concern, which usually needs no majority. */
  public List<BsonDocument> findLatest(String database, String collection, String filter) {
    return all(database, findCommand(collection, BsonDocument.parse(filter)));
  }

  private static BsonDocument findCommand(String collection, BsonDocument filter) {
    return new BsonDocument("find", new BsonString(collection))
        .append("filter", filter)
        .append("batchSize", new BsonInt32(Integer.MAX_VALUE));
  }

  /**
   * The result of a pipeline on a collection of the database config. A router that knows of no
   * shard answers every pipeline with nothing, so the shards themselves need {@link #find}.
   */
  public List<BsonDocument> config(String collection, String pipeline) {
    return config(collection, new BsonDocument(), pipeline);
  }

  /** The same for the documents that match a filter. */
  public List<BsonDocument> config(String collection, Bson filter, String pipeline) {
    BsonArray stages = BsonArray.parse(pipeline);
    stages.addFirst(new BsonDocument("$match", filter.toBsonDocument()));
    return committed(
        "config",
        new BsonDocument("aggregate", new BsonString(collection))
            .append("pipeline", stages)
            .append("cursor", oneBatch()));
  }

  /**
   * Reads matching documents of the database config page by page, in the order of their {@code
   * _id}, which is a name. The last page has fewer than {@link #PAGE} documents, and may be empty.
   */
  public void forEachPage(
      String collection, Bson filter, String projection, Consumer<List<BsonDocument>> action) {
    String pipeline = "[{$sort: {_id: 1}}, {$limit: " + PAGE + "}, {$project: " + projection + "}]";
    String after = "";
    while (true) {
      List<BsonDocument> page =
          config(collection, Filters.and(Filters.gt("_id", after), filter), pipeline);
      action.accept(page);
      if (page.size() < PAGE) {
        return;
      }
      after = text(page.getLast(), "_id");
    }
  }

  /** The result of a pipeline, with the server's default read concern. */
  public List<BsonDocument> aggregate(String database, String collection, String pipeline) {
    return all(
        database,
        new BsonDocument("aggregate", new BsonString(collection))
            .append("pipeline", BsonArray.parse(pipeline))
            .append("cursor", oneBatch()));
  }

  /** The name and the type of each collection and view of a database. */
  public List<BsonDocument> collections(String database) {
    return all(
        database,
        BsonDocument.parse("{listCollections: 1, nameOnly: true}").append("cursor", oneBatch()));
  }

  /** The matching collections and views of a database, with their options. */
  public List<BsonDocument> collections(String database, BsonDocument filter) {
    return all(
        database,
        new BsonDocument("listCollections", new BsonInt32(1))
            .append("filter", filter)
            .append("cursor", oneBatch()));
  }

  /** The texts in an array of a document. */
  public static Set<String> texts(BsonDocument document, String field) {
    return document.getArray(field, new BsonArray()).stream()
        .map(it -> it.asString().getValue())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** A text that the document must have. */
  public static String text(BsonDocument document, String field) {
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
