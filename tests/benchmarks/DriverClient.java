import com.mongodb.MongoClientSettings;
import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.bson.Document;

/**
 * An application that inserts numbers into its own collection. Unlike {@link Writer}, it adds no
 * driver settings, and can be stopped while a write hangs.
 */
final class DriverClient {
  private static final int PAUSE_MILLIS = 100;

  private final String collection = "numbers-" + UUID.randomUUID();
  private final Map<Integer, Long> acknowledgedAt = new ConcurrentSkipListMap<>();
  private final AtomicInteger failures = new AtomicInteger();
  private Runnable terminate = () -> {};
  private volatile boolean stopped;

  private DriverClient() {}

  /** Starts a script from {@code drivers/}. */
  static DriverClient script(String interpreter, String script, String uri) throws IOException {
    return script(interpreter, script, uri, 0);
  }

  /** The same with documents of this many random bytes, whose writes {@link #doubled} can count. */
  static DriverClient script(String interpreter, String script, String uri, int bytes)
      throws IOException {
    DriverClient client = new DriverClient();
    ProcessBuilder builder =
        new ProcessBuilder(
            interpreter,
            "tests/benchmarks/drivers/" + script,
            client.collection,
            String.valueOf(PAUSE_MILLIS),
            String.valueOf(bytes));
    builder.environment().put("MONGODB_URI", uri);
    Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    client.terminate = process.toHandle()::destroy;
    Thread.ofPlatform().daemon().start(() -> process.inputReader().lines().forEach(client::record));
    return client;
  }

  /** Starts the Java driver on a virtual thread, where an interrupt also aborts a blocked read. */
  static DriverClient java(MongoClientSettings settings, String database) {
    DriverClient client = new DriverClient();
    client.terminate = Thread.startVirtualThread(() -> client.write(settings, database))::interrupt;
    return client;
  }

  private void write(MongoClientSettings settings, String database) {
    try (MongoClient driver = MongoClients.create(settings)) {
      for (int number = 0; !stopped; number++) {
        try {
          driver
              .getDatabase(database)
              .getCollection(collection)
              .insertOne(new Document("_id", number));
          record(String.valueOf(number));
        } catch (MongoException e) {
          record(e.toString());
        }
        Thread.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Records the result of a write: its number, or an error. */
  private void record(String result) {
    if (result.matches("\\d+")) {
      acknowledgedAt.put(Integer.valueOf(result), System.nanoTime());
    } else if (!stopped) {
      failures.incrementAndGet();
      System.err.println("  failed write: " + result);
    }
  }

  int acknowledged() {
    return acknowledgedAt.size();
  }

  /** The acknowledged writes a second between two values of {@link System#nanoTime()}. */
  double rate(long from, long to) {
    return acknowledgedAt.values().stream().filter(at -> at > from && at <= to).count()
        / ((to - from) / 1e9);
  }

  int failures() {
    return failures.get();
  }

  /**
   * The longest stall in seconds that ended after this {@link System#nanoTime()}, or still lasts.
   */
  double longestStall(long since) {
    long previous = since;
    long longest = 0;
    for (long at : acknowledgedAt.values()) {
      if (at > since) {
        longest = Math.max(longest, at - previous);
      }
      previous = at;
    }
    return Math.max(longest, System.nanoTime() - previous) / 1e9;
  }

  /** The number of acknowledged writes that the database lacks. */
  int lost(MongoDatabase database) {
    Set<Integer> missing = new HashSet<>(acknowledgedAt.keySet());
    database.getCollection(collection).find().forEach(it -> missing.remove(it.getInteger("_id")));
    return missing.size();
  }

  /** The number of writes that were applied more than once. */
  long doubled(MongoDatabase database) {
    return database.getCollection(collection).countDocuments(Filters.gt("applied", 1));
  }

  void stop() {
    stopped = true;
    terminate.run();
  }
}
