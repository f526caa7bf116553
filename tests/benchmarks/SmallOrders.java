import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Accumulators;
import com.mongodb.client.model.Aggregates;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.IndexModel;
import com.mongodb.client.model.UpdateOneModel;
import com.mongodb.client.model.Updates;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.BsonTimestamp;
import org.bson.Document;

/** Documents of 500 bytes with three indexes on random keys, and updates scattered over them. */
record SmallOrders(int megabytes) {
  private static final int BATCH = 1000;

  int count() {
    return megabytes * 2000;
  }

  int updates() {
    return count() / 10;
  }

  /** The same documents in every run. */
  Stream<List<Document>> batches() {
    SplittableRandom random = new SplittableRandom(1);
    return IntStream.range(0, count())
        .mapToObj(id ->
            new Document("_id", id)
                .append("customer", random.nextInt(1_000_000))
                .append("token", hex(random, 16))
                .append("due", random.nextDouble())
                .append("paid", 0)
                .append("note", hex(random, 100) + "x".repeat(200)))
        .gather(Gatherers.windowFixed(BATCH));
  }

  private static String hex(SplittableRandom random, int size) {
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  void index(MongoCollection<Document> orders) {
    orders.createIndexes(
        Stream.of("customer", "token", "due")
            .map(it -> new IndexModel(new Document(it, 1)))
            .toList());
  }

  /** Makes the same updates in every run. Each changes an indexed field. */
  void update(MongoCollection<Document> orders) {
    SplittableRandom random = new SplittableRandom(2);
    IntStream.range(0, updates())
        .mapToObj(_ ->
            new UpdateOneModel<Document>(
                Filters.eq(random.nextInt(count())),
                Updates.combine(Updates.inc("paid", 1), Updates.set("due", random.nextDouble()))))
        .gather(Gatherers.windowFixed(BATCH))
        .forEachOrdered(orders::bulkWrite);
  }

  /** The same updates as entries of an oplog. */
  List<Document> oplog(String namespace) {
    SplittableRandom random = new SplittableRandom(2);
    Map<Integer, Integer> paid = new HashMap<>();
    List<Document> entries = new ArrayList<>();
    for (int i = 1; i <= updates(); i++) {
      int id = random.nextInt(count());
      Document fields =
          new Document("due", random.nextDouble()).append("paid", paid.merge(id, 1, Integer::sum));
      entries.add(
          new Document("ts", new BsonTimestamp(1, i))
              .append("v", 2)
              .append("op", "u")
              .append("ns", namespace)
              .append("o", new Document("$v", 2).append("diff", new Document("u", fields)))
              .append("o2", new Document("_id", id)));
    }
    return entries;
  }

  /** The IDs of one document in a thousand, the same in every run. */
  List<Integer> sample() {
    return new SplittableRandom(3).ints(count() / 1000, 0, count()).boxed().toList();
  }

  /** Gives an indexed field of these documents a value that no earlier run has written. */
  static void postpone(MongoCollection<Document> orders, List<Integer> ids) {
    orders.bulkWrite(
        ids.stream()
            .map(id ->
                new UpdateOneModel<Document>(Filters.eq(id), Updates.set("due", Math.random())))
            .toList());
  }

  /** Fails unless a copy has all documents, and the original's indexes and {@link #sample}. */
  void checkCopy(MongoCollection<Document> original, MongoCollection<Document> copy) {
    if (copy.estimatedDocumentCount() != count() || !excerpt(copy).equals(excerpt(original))) {
      throw new IllegalStateException("the copy differs from the original");
    }
  }

  private Set<Document> excerpt(MongoCollection<Document> orders) {
    Set<Document> indexes = orders.listIndexes().into(new HashSet<>());
    return orders.find(Filters.in("_id", sample())).into(indexes);
  }

  /** Fails unless a collection has all documents, and all updates or none. */
  void check(MongoCollection<Document> orders, boolean hasUpdates) {
    Document found =
        orders
            .aggregate(
                List.of(
                    Aggregates.group(
                        0, Accumulators.sum("orders", 1), Accumulators.sum("paid", "$paid"))))
            .first();
    Document expected =
        new Document("_id", 0).append("orders", count()).append("paid", hasUpdates ? updates() : 0);
    if (!expected.equals(found)) {
      throw new IllegalStateException(found + " instead of " + expected);
    }
  }
}
