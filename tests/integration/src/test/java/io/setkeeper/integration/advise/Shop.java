package io.setkeeper.integration.advise;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Indexes;
import java.time.Instant;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.bson.Document;

/** The data of all workloads: orders, with indexes on three fields, and their lines. */
final class Shop {
  static final String DATABASE = "shop";
  static final int ORDERS = 100_000;
  static final int CUSTOMERS = 500;

  /** A part of every string in the documents and the queries. */
  static final String SECRET_TEXT = "confidential";

  /** The lowest amount. All amounts begin with the same six digits. */
  static final long SECRET_AMOUNT = 735_191_000L;

  /** The first due date. All due dates are in the same month. */
  static final Instant SECRET_DATE = Instant.parse("1987-06-05T00:00:00Z");

  /** What an output would contain if it showed a value. */
  static final List<String> SECRETS = List.of(SECRET_TEXT, "735191", "1987-06");

  private static final int BATCH = 5000;

  private Shop() {}

  /** Returns when all three members have the data. */
  static void fill(MongoDatabase database) {
    MongoDatabase shop = database.withWriteConcern(WriteConcern.W3);
    MongoCollection<Document> orders = shop.getCollection("orders");
    for (String field : List.of("due", "customer", "email")) {
      orders.createIndex(Indexes.ascending(field));
    }
    insert(orders, Shop::order);
    insert(
        shop.getCollection("lines"),
        id -> new Document("_id", id).append("order", id).append("item", text("item", id % 100)));
  }

  private static void insert(MongoCollection<Document> collection, IntFunction<Document> document) {
    for (int first = 0; first < ORDERS; first += BATCH) {
      collection.insertMany(IntStream.range(first, first + BATCH).mapToObj(document).toList());
    }
  }

  private static Document order(int id) {
    return new Document("_id", id)
        .append("customer", text("customer", id % CUSTOMERS))
        .append("email", text("email", id))
        .append("reference", text("reference", id))
        .append("coupon", text("coupon", id % 20_000))
        .append("store", text("store", id % 997))
        .append("total", SECRET_AMOUNT + id % 991)
        .append("paid", SECRET_AMOUNT + id % 991)
        .append("due", SECRET_DATE.plusSeconds(id))
        .append("shipped", SECRET_DATE.plusSeconds(id * 7919L % ORDERS))
        .append("note", (text("note", id) + " ").repeat(12));
  }

  /** The value of a field. */
  static String text(String field, int number) {
    return SECRET_TEXT + "-" + field + "-" + number;
  }
}
