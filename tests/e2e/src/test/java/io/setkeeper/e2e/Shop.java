package io.setkeeper.e2e;

import com.mongodb.ErrorCategory;
import com.mongodb.MongoException;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.IndexOptions;
import com.mongodb.client.model.ReplaceOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bson.Document;

/** The writers of a shop: about 20 writes a second, with transactions, index builds and drops. */
record Shop(List<Clerk> clerks) implements AutoCloseable {
  private static final int ACCOUNTS = 7;
  private static final int ARTICLES = 20;
  private static final int STEPS_OF_A_SEASON = 4;

  /** Starts to write, with a client whose write concern is {@code majority}. */
  static Shop open(MongoClient client) {
    return new Shop(
        List.of(
            new Clerk(client, "orders", Duration.ofMillis(70), Shop::order),
            new Clerk(client, "payments", Duration.ofMillis(300), Shop::payment),
            new Clerk(client, "catalogue", Duration.ofSeconds(2), Shop::season)));
  }

  private static Clerk.Step order(int number) {
    return put("orders", new Document("_id", number).append("article", number % ARTICLES));
  }

  private static Clerk.Step payment(int number) {
    return transaction(
        List.of(
            put("payments", new Document("_id", number)),
            put("accounts", new Document("_id", number % ACCOUNTS).append("payment", number))));
  }

  /** Each season gets a collection with an index, and drops that of the season before. */
  private static Clerk.Step season(int step) {
    int season = step / STEPS_OF_A_SEASON;
    String name = "season" + season;
    return switch (step % STEPS_OF_A_SEASON) {
      case 0 ->
          transaction(
              IntStream.range(0, ARTICLES)
                  .mapToObj(id -> put(name, new Document("_id", id).append("price", id)))
                  .toList());
      case 1 ->
          new Clerk.Step(
              (database, session) ->
                  database.getCollection(name).createIndex(session, new Document("price", 1)),
              content -> content.createIndex(name, "price_1"));
      case 2 ->
          new Clerk.Step(
              (database, session) -> failToIndex(database.getCollection(name), session), _ -> {});
      default -> drop("season" + (season - 1));
    };
  }

  /** No article has a code, so the index can't be unique. */
  private static void failToIndex(MongoCollection<Document> articles, ClientSession session) {
    try {
      articles.createIndex(session, new Document("code", 1), new IndexOptions().unique(true));
    } catch (MongoException e) {
      if (ErrorCategory.fromErrorCode(e.getCode()) != ErrorCategory.DUPLICATE_KEY) {
        throw e;
      }
    }
  }

  private static Clerk.Step drop(String collection) {
    return new Clerk.Step(
        (database, session) -> database.getCollection(collection).drop(session),
        content -> content.drop(collection));
  }

  private static Clerk.Step put(String collection, Document document) {
    Document id = new Document("_id", document.get("_id"));
    return new Clerk.Step(
        (database, session) ->
            database
                .getCollection(collection)
                .replaceOne(session, id, document, new ReplaceOptions().upsert(true)),
        content -> content.put(collection, document));
  }

  private static Clerk.Step transaction(List<Clerk.Step> steps) {
    return new Clerk.Step(
        (database, session) -> {
          session.startTransaction();
          steps.forEach(step -> step.write().accept(database, session));
          session.commitTransaction();
        },
        content -> steps.forEach(step -> step.effect().accept(content)));
  }

  /** Waits until every writer has written after a second. */
  void awaitWritesAfter(Instant second) {
    clerks.forEach(clerk -> clerk.awaitStepAfter(second));
  }

  /** Returns how a replica set's data differs from what was acknowledged up to a second. */
  List<String> differences(MongoClient restored, Instant second) {
    return clerks.stream().flatMap(clerk -> clerk.differences(restored, second).stream()).toList();
  }

  /** Returns the numbers of the steps that were acknowledged up to a second, by database. */
  Map<String, Integer> stepsUntil(Instant second) {
    return clerks.stream()
        .collect(Collectors.toMap(Clerk::database, clerk -> clerk.stepsUntil(second)));
  }

  @Override
  public void close() {
    clerks.forEach(Clerk::close);
  }
}
