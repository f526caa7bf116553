package io.setkeeper.backup.mongod;

import com.mongodb.MongoNamespace;
import com.mongodb.MongoServerException;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Aggregates;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.IndexOptions;
import com.mongodb.client.model.Indexes;
import com.mongodb.client.model.RenameCollectionOptions;
import com.mongodb.client.model.Updates;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.bson.Document;

/** A generator of writes, transactions, index builds and renames on a few collections. */
public record RandomWrites(MongoClient client, Random random) {
  private static final List<String> NAMES =
      List.of("shop.a", "shop.b", "shop.c", "shop.d", "other.a");

  /** Writes until mongod has accepted this many operations. Every collection exists afterwards. */
  public void run(int operations) {
    for (int done = 0; done < operations; ) {
      try {
        write(any());
        done++;
      } catch (MongoServerException refused) {
        // A missing collection or a duplicate key is part of the history.
      }
    }
    for (String name : NAMES) {
      // Both fields may have a unique index by now.
      Document last = document();
      collection(name).insertOne(last.append("n", last.get("key")));
    }
  }

  /** Makes the table of each collection larger than a megabyte. */
  public void enlarge() {
    NAMES.forEach(name -> enlarge(name, 2));
  }

  /** Adds documents of a megabyte each, which can't be compressed. */
  public void enlarge(String name, int megabytes) {
    for (int i = 0; i < megabytes; i++) {
      Document large = document();
      collection(name)
          .insertOne(large.append("n", large.get("key")).append("noise", noise(random, 1 << 20)));
    }
  }

  static byte[] noise(Random random, int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private void write(MongoCollection<Document> collection) {
    int remainder = random.nextInt(3);
    switch (random.nextInt(24)) {
      case 0 -> collection.drop();
      case 1, 2 ->
          collection.renameCollection(
              any().getNamespace(), new RenameCollectionOptions().dropTarget(true));
      case 3 ->
          collection
              .aggregate(List.of(Aggregates.out(any().getNamespace().getCollectionName())))
              .toCollection();
      case 4 -> collection.createIndex(Indexes.ascending("tags"));
      case 5 -> collection.createIndex(Indexes.ascending("key"), new IndexOptions().unique(true));
      case 6 -> collection.createIndex(Indexes.ascending("n"), new IndexOptions().unique(true));
      case 7 -> collection.dropIndexes();
      case 8 -> collection.deleteMany(Filters.mod("n", 3, remainder));
      case 9 -> collection.findOneAndUpdate(Filters.empty(), Updates.push("tags", remainder));
      case 10, 11, 12 -> collection.updateMany(Filters.mod("n", 3, remainder), Updates.inc("n", 1));
      case 13, 14, 15, 16, 17 -> commitTransaction();
      default ->
          collection.insertMany(Stream.generate(this::document).limit(1 + 9L * remainder).toList());
    }
  }

  private void commitTransaction() {
    try (ClientSession session = client.startSession()) {
      session.startTransaction();
      for (int left = random.nextInt(5); left >= 0; left--) {
        any().insertOne(session, document());
        any().updateOne(session, Filters.empty(), Updates.inc("n", 1));
      }
      session.commitTransaction();
    }
  }

  private Document document() {
    return new Document("key", random.nextLong())
        .append("n", random.nextInt(1_000_000) % (random.nextBoolean() ? 10 : 1_000_000));
  }

  private MongoCollection<Document> any() {
    return collection(NAMES.get(random.nextInt(NAMES.size())));
  }

  private MongoCollection<Document> collection(String name) {
    MongoNamespace namespace = new MongoNamespace(name);
    return client
        .getDatabase(namespace.getDatabaseName())
        .getCollection(namespace.getCollectionName());
  }
}
