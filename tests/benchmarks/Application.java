import com.mongodb.MongoClientSettings;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Indexes;
import com.mongodb.client.model.Updates;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.bson.Document;

/** An application that runs a load in rounds. All writes wait for a majority. */
final class Application implements AutoCloseable {
  private static final int ORDERS = 20_000;
  private static final int BATCH = 500;

  /** The loads. A mix has two reads by index for each insert and update of one document. */
  enum Load {
    MODERATE("200 requests a second", 16, 200),
    FULL("full load", 16, 0),
    BULK("bulk inserts", 3, 0);

    final String title;
    private final int threads;

    /** The requests a second; 0 for as many as possible. */
    private final int rate;

    Load(String title, int threads, int rate) {
      this.title = title;
      this.threads = threads;
      this.rate = rate;
    }
  }

  /** A round's duration, and the latency of each request in milliseconds. */
  record Round(double seconds, List<Double> latencies) {}

  private final MongoClient client;
  private final MongoDatabase database;
  private final MongoCollection<Document> orders;
  private final MongoCollection<Document> events;

  /** Connects, and inserts the orders. */
  Application(MongoClientSettings.Builder settings) {
    client = MongoClients.create(settings.writeConcern(WriteConcern.MAJORITY).build());
    database = client.getDatabase(ReferenceSet.NAME);
    orders = database.getCollection("orders");
    events = database.getCollection("events");
    orders.createIndex(Indexes.ascending("number"));
    events.createIndex(Indexes.ascending("number"));
    for (int first = 0; first < ORDERS; first += BATCH) {
      orders.insertMany(batch(first));
    }
    awaitSecondaries();
  }

  /** Runs the load during an action, and then waits until the secondaries have caught up. */
  Round run(Load load, Harness.Deed meanwhile) throws Exception {
    long start = System.nanoTime();
    AtomicLong count = new AtomicLong();
    AtomicBoolean isOver = new AtomicBoolean();
    List<Double> latencies = new ArrayList<>();
    try (var threads = Executors.newFixedThreadPool(load.threads)) {
      List<Future<List<Double>>> results =
          IntStream.range(0, load.threads)
              .mapToObj(_ -> threads.submit(() -> repeat(load, start, count, isOver)))
              .toList();
      try {
        meanwhile.run();
      } finally {
        isOver.set(true);
      }
      for (Future<List<Double>> result : results) {
        latencies.addAll(result.get());
      }
    }
    awaitSecondaries();
    return new Round((System.nanoTime() - start) / 1e9, latencies);
  }

  /** At a fixed rate, latency counts from the time at which a request was due. */
  private List<Double> repeat(Load load, long start, AtomicLong count, AtomicBoolean isOver) {
    List<Double> latencies = new ArrayList<>();
    while (!isOver.get()) {
      long number = count.getAndIncrement();
      long due = load.rate == 0 ? System.nanoTime() : start + number * 1_000_000_000L / load.rate;
      while (due - System.nanoTime() > 0) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
      request(load, number);
      latencies.add((System.nanoTime() - due) / 1e6);
    }
    return latencies;
  }

  private void request(Load load, long number) {
    int order = ThreadLocalRandom.current().nextInt(ORDERS);
    if (load == Load.BULK) {
      events.insertMany(batch(order));
    } else if (number % 2 == 0) {
      orders.find(Filters.eq("number", order)).first();
    } else if (number % 4 == 1) {
      events.insertOne(document(order));
    } else {
      orders.updateOne(Filters.eq("number", order), Updates.inc("views", 1));
    }
  }

  private void awaitSecondaries() {
    database.getCollection("rounds").withWriteConcern(WriteConcern.W3).insertOne(new Document());
  }

  private static List<Document> batch(int first) {
    return IntStream.range(first, first + BATCH).mapToObj(Application::document).toList();
  }

  /** About 500 bytes, which compress to half. */
  private static Document document(int number) {
    byte[] random = new byte[220];
    ThreadLocalRandom.current().nextBytes(random);
    return new Document("number", number)
        .append("views", 0)
        .append("text", HexFormat.of().formatHex(random));
  }

  @Override
  public void close() {
    client.close();
  }
}
