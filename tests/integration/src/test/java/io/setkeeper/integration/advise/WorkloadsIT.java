package io.setkeeper.integration.advise;

import static com.mongodb.client.model.Accumulators.sum;
import static com.mongodb.client.model.Aggregates.group;
import static com.mongodb.client.model.Aggregates.limit;
import static com.mongodb.client.model.Aggregates.lookup;
import static com.mongodb.client.model.Aggregates.match;
import static com.mongodb.client.model.Aggregates.sort;
import static com.mongodb.client.model.Filters.and;
import static com.mongodb.client.model.Filters.eq;
import static com.mongodb.client.model.Filters.expr;
import static com.mongodb.client.model.Filters.gte;
import static com.mongodb.client.model.Filters.ne;
import static com.mongodb.client.model.Filters.or;
import static com.mongodb.client.model.Filters.regex;
import static com.mongodb.client.model.Sorts.descending;
import static com.mongodb.client.model.Updates.addToSet;
import static com.mongodb.client.model.Updates.combine;
import static com.mongodb.client.model.Updates.inc;
import static io.setkeeper.integration.advise.Shop.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ReadPreference;
import com.mongodb.WriteConcern;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.MongoIterable;
import com.mongodb.client.model.BsonField;
import com.mongodb.client.model.Collation;
import com.mongodb.client.model.CollationStrength;
import io.setkeeper.fixture.Signals;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Twelve workloads with one cause of slowness each, and two healthy ones. {@code advise} runs
 * during each, and must name the cause first. The workloads know nothing of its rules.
 *
 * <p>They share a set, and {@code --since} keeps them apart. The counters of mongod can't be reset,
 * so the workloads that reach a limit come last.
 */
@Tag("long")
@Needs(Need.MONGOD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WorkloadsIT {
  private static final int HEALTHY = 1;
  private static final int QUERY = 2;
  private static final int LIMIT = 3;

  private static final String APPLICATION = "storefront";
  private static final int MOST_CONNECTIONS = 200;
  private static final Duration PERIOD = Duration.ofSeconds(6);
  private static final Duration PAUSE = Duration.ofMillis(20);

  /** Lower than mongod's 100 ms, so that a small collection is enough for a slow scan. */
  private static final int SLOW_MILLIS = 10;

  @RegisterExtension
  private static final TestSet set =
      TestSet.inSandbox()
          .credentials("root:open-sesame")
          .options(
              "--auth",
              "--mongod-option=maxConns=" + MOST_CONNECTIONS,
              "--set-parameter=transactionLifetimeLimitSeconds=600")
          .build();

  private static MongoClient client;
  private static List<MongoClient> members;
  private static MongoDatabase shop;
  private static MongoCollection<Document> orders;

  @BeforeAll
  static void fillTheShop() {
    String uri = set.cli().ok("uri");
    client = set.connect(uri + "&appName=" + APPLICATION);
    members = IntStream.range(0, 3).mapToObj(id -> connect(id, "")).toList();
    shop = client.getDatabase(Shop.DATABASE);
    orders = shop.getCollection("orders");
    Shop.fill(shop);
    members.forEach(member -> admin(member, new Document("fsync", 1)));
  }

  @AfterAll
  static void disconnect() {
    client.close();
    members.forEach(MongoClient::close);
  }

  @BeforeEach
  void lowerTheThreshold() {
    profile(0, SLOW_MILLIS);
  }

  @Test
  @Order(HEALTHY)
  void indexedReadsAndSmallWritesHaveNoFinding() {
    profile(0, 100);
    MongoCollection<Document> visits = shop.getCollection("visits");

    JsonNode advice =
        adviceDuring(
            2,
            n -> {
              read(orders.find(eq("email", text("email", n))));
              orders.updateOne(eq("_id", n), inc("views", 1));
              visits.insertOne(new Document("page", text("page", n)));
            });

    assertNoFinding(advice);
  }

  /** Every operation is in the log, including the scan of a collection too small for an index. */
  @Test
  @Order(HEALTHY)
  void efficientReportsHaveNoFindingAlthoughAllAreLogged() {
    MongoCollection<Document> countries = shop.getCollection("countries");
    countries.insertMany(
        IntStream.range(0, 50).mapToObj(n -> new Document("code", text("code", n))).toList());
    profile(0, 0);

    try (Load load =
        new Load(
            1,
            Duration.ofMillis(100),
            n -> {
              read(countries.find(eq("code", text("code", n % 50))));
              read(orders.find().sort(descending("due")).limit(20));
              read(
                  orders
                      .withReadPreference(ReadPreference.secondary())
                      .aggregate(
                          List.of(match(eq("customer", customer(n))), group("$store", total()))));
            })) {
      assertNoFinding(adviceDuring(load));
    }
  }

  @Test
  @Order(QUERY)
  void anAggregationOnASecondaryNeedsAnIndexForEqualitySortAndRange() {
    JsonNode advice =
        adviceDuringReads(n ->
            orders
                .withReadPreference(ReadPreference.secondary())
                .aggregate(
                    List.of(
                        match(
                            and(
                                gte("total", Shop.SECRET_AMOUNT + 500),
                                eq("store", text("store", n % 997)))),
                        sort(descending("shipped")),
                        limit(10),
                        group("$customer", total()))));

    assertIndex(advice, "shop.orders", "store", "shipped", "total");
  }

  @Test
  @Order(QUERY)
  void aLookupNeedsAnIndexOnTheOtherCollection() {
    JsonNode advice =
        adviceDuringReads(n ->
            orders.aggregate(
                List.of(
                    match(eq("email", text("email", n))),
                    lookup("lines", "_id", "order", "lines"))));

    assertIndex(advice, "shop.lines", "order");
  }

  @Test
  @Order(QUERY)
  void anOrNeedsAnIndexForItsOneBranchWithoutOne() {
    JsonNode advice =
        adviceDuringReads(n ->
            orders
                .find(or(eq("email", text("email", n)), eq("coupon", text("coupon", n))))
                .comment(text("comment", n)));

    assertIndex(advice, "shop.orders", "coupon");
  }

  @Test
  @Order(QUERY)
  void updatesNeedAnIndexForTheirFilter() {
    JsonNode advice =
        adviceDuring(
            1,
            n ->
                orders.updateOne(
                    eq("reference", text("reference", Shop.ORDERS - 1 - n)),
                    addToSet("parcels", text("parcel", n))));

    assertIndex(advice, "shop.orders", "reference");
  }

  @Test
  @Order(QUERY)
  void aQueryWithACollationNeedsAnotherIndexOnAnIndexedField() {
    Collation ignoringCase =
        Collation.builder().locale("en").collationStrength(CollationStrength.SECONDARY).build();

    JsonNode advice =
        adviceDuringReads(n -> orders.find(eq("email", text("EMAIL", n))).collation(ignoringCase));

    assertIndex(advice, "shop.orders", "email");
    JsonNode collation = advice.at("/findings/0/index/options/collation");
    assertThat(collation.path("locale").asString("")).as("%s", advice).isEqualTo("en");
    assertThat(collation.path("strength").asInt(0)).as("%s", advice).isEqualTo(2);
  }

  /** The plan is an IXSCAN that fetches every document, because nothing matches. */
  @Test
  @Order(QUERY)
  void aQueryThatUsesAnIndexOnlyForItsOrderNeedsABetterOne() {
    JsonNode advice =
        adviceDuringReads(_ ->
            orders.find(eq("paid", Shop.SECRET_AMOUNT + 999)).sort(descending("due")).limit(5));

    assertIndex(advice, "shop.orders", "paid", "due");
  }

  @Test
  @Order(QUERY)
  void noIndexHelpsASearchInsideTextsOrAComparisonOfTwoFields() {
    JsonNode advice =
        adviceDuringReads(n ->
            orders.find(
                or(
                    regex("note", text("complaint", n), "i"),
                    expr(new Document("$gt", List.of("$paid", "$total"))))));

    assertFirst(advice, "index-cannot-help");
  }

  @Test
  @Order(LIMIT)
  void writersOfOneLargeDocumentAreLimitedByWriteConflicts() {
    MongoCollection<Document> pages = shop.getCollection("pages").withWriteConcern(WriteConcern.W1);
    List<String> visitors = IntStream.range(0, 10_000).mapToObj(n -> text("visitor", n)).toList();
    pages.insertOne(new Document("_id", text("page", 0)).append("visitors", visitors));

    try (Load load =
        new Load(
            16,
            Duration.ZERO,
            n ->
                pages.updateOne(
                    eq("_id", text("page", 0)),
                    combine(inc("views", 1), addToSet("visitors", text("visitor", n % 10_000)))))) {
      assertFirst(adviceDuring(load), "limit-write-conflicts");
    }
  }

  @Test
  @Order(LIMIT)
  void anOversizedPoolIsLimitedByConnections() {
    int primary = primary();
    int spare = 15;
    int size = availableConnections(primary) - spare;

    try (MongoClient _ = connect(primary, "&minPoolSize=%d&maxPoolSize=%d".formatted(size, size))) {
      TestSet.patiently("a full pool").until(() -> availableConnections(primary) <= spare + 3);

      assertFirst(
          adviceDuringReads(n -> orders.find(eq("email", text("email", n)))), "limit-connections");
    }
  }

  /** Both secondaries run for only a fifth of the time, as on overloaded nodes. */
  @Test
  @Order(LIMIT)
  void majorityWritesWithSlowSecondariesAreLimitedByReplication() {
    JsonNode status = Status.of(set.cli());
    int primary = primary();
    List<Long> secondaries =
        IntStream.range(0, 3)
            .filter(id -> id != primary)
            .mapToObj(id -> Status.pid(status, "mongo-" + id, "mongo"))
            .toList();
    MongoCollection<Document> payments =
        shop.getCollection("payments").withWriteConcern(WriteConcern.MAJORITY);
    payments.insertOne(new Document());

    try (Load _ = new Load(1, Duration.ofMillis(100), _ -> suspend(secondaries))) {
      assertFirst(
          adviceDuring(8, n -> payments.insertOne(new Document("card", text("card", n)))),
          "limit-replication");
    }
  }

  /** Each query returns all that it examines, but its documents are spread over 50 MB. */
  @Test
  @Order(LIMIT)
  void indexedReadsOfMoreDataThanFitsAreLimitedByTheCache() {
    resizeCache("16M");
    try {
      assertFirst(
          adviceDuring(2, n -> read(orders.find(eq("customer", customer(n * 131))))),
          "limit-cache");
    } finally {
      resizeCache("256M");
    }
  }

  @Test
  @Order(LIMIT)
  void aForgottenTransactionBlocksAWriter() {
    MongoCollection<Document> stock = shop.getCollection("stock");
    stock.insertOne(new Document("_id", text("item", 0)));

    try (ClientSession session = client.startSession()) {
      session.startTransaction();
      stock.updateOne(session, eq("_id", text("item", 0)), inc("sold", 1));
      try (Load blocked =
          new Load(1, PAUSE, _ -> stock.updateOne(eq("_id", text("item", 0)), inc("sold", 1)))) {
        try {
          // By default, mongod would abort the transaction after a minute.
          blocked.awaitAge(Duration.ofSeconds(45));

          assertFirst(advise(blocked), "transaction-long");
        } finally {
          session.abortTransaction();
        }
      }
    }
  }

  @Test
  @Order(QUERY)
  void adviseRunsNoQueryOnTheData() {
    Load load = new Load(1, PAUSE, n -> read(orders.find(eq("coupon", text("coupon", n)))));
    try (load) {
      load.awaitAge(PERIOD);
      load.awaitRequests();
    }

    profile(2, SLOW_MILLIS);
    JsonNode advice = advise(load);
    profile(0, SLOW_MILLIS);

    assertIndex(advice, "shop.orders", "coupon");
    List<Document> profiled = new ArrayList<>();
    for (MongoClient member : members) {
      member
          .getDatabase(Shop.DATABASE)
          .getCollection("system.profile")
          .find(ne("appName", APPLICATION))
          .into(profiled);
    }
    assertThat(profiled)
        .isNotEmpty()
        .allSatisfy(operation -> {
          assertThat(operation.get("command", Document.class))
              .doesNotContainKeys("find", "distinct", "explain");
          assertThat(operation.get("docsExamined", 0)).as("%s", operation).isZero();
          assertThat(operation.get("keysExamined", 0)).as("%s", operation).isZero();
        });
  }

  private static JsonNode adviceDuringReads(IntFunction<MongoIterable<Document>> query) {
    return adviceDuring(1, n -> read(query.apply(n)));
  }

  private static JsonNode adviceDuring(int threads, IntConsumer request) {
    try (Load load = new Load(threads, PAUSE, request)) {
      return adviceDuring(load);
    }
  }

  private static JsonNode adviceDuring(Load load) {
    load.awaitAge(PERIOD);
    load.awaitRequests();
    return advise(load);
  }

  /** Returns the advice for the time since the load began. Neither format may show a value. */
  private static JsonNode advise(Load load) {
    String since = "--since=" + load.age().toSeconds() + "s";
    CompletableFuture<String> text =
        CompletableFuture.supplyAsync(
            () -> set.cli().ok("advise", since), Thread.ofPlatform()::start);
    String json = set.cli().ok("advise", since, "-o", "json");
    assertThat(List.of(json, text.join()))
        .allSatisfy(it -> assertThat(it).isNotEmpty().doesNotContain(Shop.SECRETS));
    return JsonMapper.shared().readTree(json);
  }

  private static void assertNoFinding(JsonNode advice) {
    assertThat(advice.required("findings")).as("%s", advice).isEmpty();
  }

  private static void assertFirst(JsonNode advice, String code) {
    assertThat(advice.at("/findings/0/code").asString("")).as("%s", advice).isEqualTo(code);
  }

  private static void assertIndex(JsonNode advice, String namespace, String... leadingFields) {
    assertFirst(advice, "index-missing");
    JsonNode index = advice.at("/findings/0/index");
    assertThat(index.path("namespace").asString()).as("%s", advice).isEqualTo(namespace);
    assertThat(List.copyOf(index.path("key").propertyNames()))
        .as("%s", advice)
        .startsWith(leadingFields);
  }

  private static void read(MongoIterable<Document> query) {
    query.forEach(_ -> {});
  }

  private static String customer(int number) {
    return text("customer", number % Shop.CUSTOMERS);
  }

  private static BsonField total() {
    return sum("total", "$total");
  }

  private static void suspend(List<Long> processes) {
    try {
      processes.forEach(pid -> Signals.send("STOP", pid));
      LockSupport.parkNanos(Duration.ofMillis(400).toNanos());
    } finally {
      processes.forEach(pid -> Signals.send("CONT", pid));
    }
  }

  private static MongoClient connect(int ordinal, String options) {
    String host = set.cli().ok("uri").split("/", -1)[2].split(",", -1)[ordinal];
    return set.connect(
        "mongodb://%s/?directConnection=true&appName=%s%s".formatted(host, APPLICATION, options));
  }

  private static int primary() {
    return IntStream.range(0, 3)
        .filter(
            id -> admin(members.get(id), new Document("hello", 1)).getBoolean("isWritablePrimary"))
        .findFirst()
        .orElseThrow();
  }

  private static int availableConnections(int ordinal) {
    return admin(members.get(ordinal), new Document("serverStatus", 1))
        .get("connections", Document.class)
        .getInteger("available");
  }

  private static void resizeCache(String size) {
    admin(
        members.get(primary()),
        new Document("setParameter", 1)
            .append("wiredTigerEngineRuntimeConfig", "cache_size=" + size));
  }

  private static void profile(int level, int slowMillis) {
    for (MongoClient member : members) {
      member
          .getDatabase(Shop.DATABASE)
          .runCommand(new Document("profile", level).append("slowms", slowMillis));
    }
  }

  private static Document admin(MongoClient member, Document command) {
    return member.getDatabase("admin").runCommand(command);
  }
}
