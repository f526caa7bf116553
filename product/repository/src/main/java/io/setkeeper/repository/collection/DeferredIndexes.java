package io.setkeeper.repository.collection;

import com.mongodb.ReadConcern;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import java.util.ArrayList;
import java.util.List;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/**
 * The definitions of the indexes that a replay for single collections did not build. They are
 * stored in the restored files, so they last exactly as long as the data.
 */
public record DeferredIndexes(MongoClient mongod) {
  private static final String COLLECTION = "collection";
  private static final String INDEX = "index";

  public void add(BsonValue collectionUuid, BsonDocument index) {
    documents().insertOne(new BsonDocument(COLLECTION, collectionUuid).append(INDEX, index));
  }

  /** The indexes that a collection lacks. */
  public List<BsonDocument> of(BsonValue collectionUuid) {
    return documents()
        .find(Filters.eq(COLLECTION, collectionUuid))
        .map(it -> it.getDocument(INDEX))
        .into(new ArrayList<>());
  }

  private MongoCollection<BsonDocument> documents() {
    return mongod
        .getDatabase("local")
        .getCollection("setkeeper.deferredIndexes", BsonDocument.class)
        .withReadConcern(ReadConcern.LOCAL)
        .withWriteConcern(WriteConcern.W1);
  }
}
