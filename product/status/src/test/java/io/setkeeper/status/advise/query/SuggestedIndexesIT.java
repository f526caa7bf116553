package io.setkeeper.status.advise.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.advise.query.SlowTotals.Measure;
import io.setkeeper.testkit.Any;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.BareMongod;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Property;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Generated queries on a real mongod, before and after the indexes that their log suggests. */
@Needs(Need.MONGOD)
@Timeout(300)
class SuggestedIndexesIT {
  private static final int ORDERS = 4000;
  private static final int CUSTOMERS = 1500;

  /** Each matches at most one order in 25. */
  private static final List<String> NARROW =
      List.of(
          "customer: 17",
          "customer: {$in: [3, 5, 8]}",
          "total: {$gte: 100, $lt: 110}",
          "name: /^name12/",
          "name: 'name77'",
          "items: {$elemMatch: {sku: 7, count: {$gt: 2}}}",
          "'address.city': 'city3'",
          "state: {$ne: 'done'}",
          "$expr: {$eq: ['$customer', 21]}",
          "$or: [{customer: 9}, {total: {$lt: 5}}]",
          "$or: [{name: 'name5'}, {'address.city': 'city4', paid: true}]");

  private static final List<String> WIDE =
      List.of("paid: true", "region: {$in: [1, 2]}", "weight: {$gt: 20}", "note: /7/");
  private static final List<String> SORTS =
      List.of("{due: -1}", "{weight: 1}", "{region: 1, due: -1}", "{_id: -1}");

  @TempDir private Path directory = Path.of("");

  @Test
  void eachSuggestedIndexIsChosenAndCutsTheDocumentsExaminedToATenth() throws IOException {
    int port = ClosedPort.free();
    try (Background _ =
            BareMongod.start(
                directory.resolve("data"),
                port,
                "--logpath=" + directory.resolve("log"),
                "--slowms=-1",
                "--wiredTigerCacheSizeGB=0.25",
                "--setParameter=indexBuildMinAvailableDiskSpaceMB=0");
        MongoClient client =
            MongoClients.create(
                "mongodb://127.0.0.1:%d/?serverSelectionTimeoutMS=180000".formatted(port))) {
      MongoDatabase shop = client.getDatabase("shop");
      fill(shop);

      Property.sample(Integer.getInteger("queries", 40), any -> check(any, shop))
          .requireMoreThan(1, "one index", "several indexes", "was an index scan", "join");
    }
  }

  private void check(Any any, MongoDatabase shop) throws IOException {
    String command = any.value(SuggestedIndexesIT::command);
    SlowShape before = run(shop, command);
    IndexAdvisor.Result advice = advise(shop, before);
    List<IndexSuggestion> suggestions = advice.suggestions();
    if (suggestions.isEmpty()) {
      // The index on the sort field may find the first matches early enough.
      assertThat(examined(before)).as("%s", advice).isLessThan(1000);
      return;
    }
    suggestions.forEach(it -> create(shop, it));

    SlowShape after = run(shop, command);

    assertThat(examined(after) * 10)
        .as("%s after %s", after, suggestions.stream().map(IndexSuggestion::script).toList())
        .isLessThanOrEqualTo(examined(before));
    assertThat(advise(shop, before).suggestions()).isEmpty();
    for (String collection : List.of("orders", "customers")) {
      for (Document index : indexes(shop, collection)) {
        String name = index.getString("name");
        if (!List.of("_id_", "due_1").contains(name)) {
          assertThat(index.get("accesses", Document.class).getLong("ops"))
              .as("uses of %s by %s", name, after)
              .isPositive();
          shop.getCollection(collection).dropIndex(name);
        }
      }
    }
    any.count(suggestions.size() == 1 ? "one index" : "several indexes");
    any.count(before.plan().startsWith("IXSCAN") ? "was an index scan" : "was a collection scan");
    any.count(command.contains("$lookup") ? "join" : "no join");
  }

  private static String command(Any any) {
    List<String> conditions = new ArrayList<>(List.of(any.oneOf(NARROW)));
    any.list(0, 2, it -> it.oneOf(WIDE)).stream()
        .distinct()
        .filter(it -> !conditions.getFirst().contains("$ne") || !it.contains("/"))
        .forEach(conditions::add);
    Collections.shuffle(conditions, any.random());
    return any.oneOf(
            List.of(
                "{find: 'orders', filter: FILTER, batchSize: 5000}",
                "{find: 'orders', filter: FILTER, sort: SORT, batchSize: 5000}",
                "{find: 'orders', filter: FILTER, sort: SORT, limit: 20}",
                "{find: 'orders', filter: {name: 'NAME7'}, sort: SORT, collation: {locale: 'en', strength: 2}}",
                "{aggregate: 'orders', pipeline: [{$sort: SORT}, {$match: FILTER}], cursor: {batchSize: 5000}}",
                "{aggregate: 'orders', pipeline: [{$match: {customer: 4}}, {$group: {_id: '$region'}}], cursor: {}}",
                "{aggregate: 'orders', pipeline: [{$match: FILTER}, {$lookup: {from: 'customers',"
                    + " localField: 'customer', foreignField: 'number', as: 'c'}}], cursor: {batchSize: 5000}}",
                "{update: 'orders', updates: [{q: FILTER, u: {$inc: {edits: 1}}, multi: true}]}",
                "{findAndModify: 'orders', query: FILTER, sort: SORT, update: {$inc: {edits: 1}}}"))
        .replace("FILTER", "{" + String.join(", ", conditions) + "}")
        .replace("SORT", any.oneOf(SORTS));
  }

  /** mongod logs an operation before it replies. */
  private SlowShape run(MongoDatabase shop, String command) throws IOException {
    Path file = directory.resolve("log");
    long start = Files.size(file);
    shop.runCommand(Document.parse(command));
    try (InputStream log = Files.newInputStream(file)) {
      log.skipNBytes(start);
      List<SlowShape> shapes = SlowLog.read(log, "mongod", Instant.EPOCH).shapes();
      assertThat(shapes).hasSize(1);
      return shapes.getFirst();
    }
  }

  private static long examined(SlowShape shape) {
    return shape.totals().get(Measure.DOCS_EXAMINED);
  }

  private static IndexAdvisor.Result advise(MongoDatabase shop, SlowShape shape) {
    return IndexAdvisor.advise(
        List.of(shape),
        List.of(facts(shop, "orders", ORDERS), facts(shop, "customers", CUSTOMERS)));
  }

  private static CollectionFacts facts(MongoDatabase shop, String name, int documents) {
    List<ExistingIndex> indexes = new ArrayList<>();
    for (Document index : indexes(shop, name)) {
      indexes.add(
          ExistingIndex.of(
              Json.parse(index.get("spec", Document.class).toJson()),
              0,
              Optional.of(index.get("accesses", Document.class).getDate("since").toInstant()),
              Optional.empty()));
    }
    return new CollectionFacts(
        "shop." + name,
        "collection",
        documents,
        0,
        IndexCollation.of(Json.object()),
        List.of(),
        indexes);
  }

  private static List<Document> indexes(MongoDatabase shop, String collection) {
    return shop.getCollection(collection)
        .aggregate(List.of(Document.parse("{$indexStats: {}}")))
        .into(new ArrayList<>());
  }

  private static void create(MongoDatabase shop, IndexSuggestion index) {
    Document spec =
        Document.parse(index.options().toString())
            .append("key", Document.parse(index.key().toString()));
    spec.putIfAbsent("name", index.keyText());
    shop.runCommand(
        new Document("createIndexes", index.namespace().substring("shop.".length()))
            .append("indexes", List.of(spec)));
  }

  private static void fill(MongoDatabase shop) {
    Random random = new Random(1);
    shop.getCollection("orders").createIndex(new Document("due", 1));
    shop.getCollection("orders")
        .insertMany(IntStream.range(0, ORDERS).mapToObj(it -> order(it, random)).toList());
    shop.getCollection("customers")
        .insertMany(
            IntStream.range(0, CUSTOMERS).mapToObj(it -> new Document("number", it)).toList());
  }

  private static Document order(int id, Random random) {
    return new Document("_id", id)
        .append("customer", random.nextInt(400))
        .append("total", random.nextInt(1000))
        .append("name", "name" + random.nextInt(1000))
        .append("address", new Document("city", "city" + random.nextInt(200)))
        .append(
            "items",
            IntStream.range(0, 2)
                .mapToObj(_ ->
                    new Document("sku", random.nextInt(300)).append("count", random.nextInt(9)))
                .toList())
        .append("state", random.nextInt(100) == 0 ? "open" : "done")
        .append("paid", random.nextBoolean())
        .append("region", random.nextInt(5))
        .append("weight", random.nextInt(100))
        .append("note", "note" + random.nextInt(1000))
        .append("due", random.nextInt(100_000));
  }
}
