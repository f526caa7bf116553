package io.setkeeper.rehearsal;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import java.util.Objects;
import org.bson.BsonTimestamp;
import org.bson.Document;

/** The oplog of a copy's member. */
record CopyOplog(MongoClient member) {
  MongoCollection<Document> entries() {
    return member.getDatabase("local").getCollection("oplog.rs");
  }

  BsonTimestamp oldest() {
    return first(1);
  }

  BsonTimestamp newest() {
    return first(-1);
  }

  private BsonTimestamp first(int direction) {
    Document entry =
        entries()
            .find()
            .sort(new Document("$natural", direction))
            .projection(new Document("ts", 1))
            .first();
    return Objects.requireNonNull(entry).get("ts", BsonTimestamp.class);
  }
}
