package io.setkeeper.testkit;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoException;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.bson.Document;

/**
 * The program of a {@link Writer}. It writes consecutive numbers, with {@code w: majority} and
 * retryable writes, until its standard input ends. Then it reads everything back.
 */
public final class WriterMain {
  private static final int SELECTION_SECONDS = 60;

  private WriterMain() {}

  /**
   * Runs the client.
   *
   * @param args the connection string, the collection, and the milliseconds between two writes
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    long pauseMillis = Long.parseLong(args[2]);
    try (MongoClient client = client(args[0])) {
      MongoCollection<Document> collection =
          client
              .getDatabase("story")
              .getCollection(args[1])
              .withWriteConcern(
                  WriteConcern.MAJORITY.withWTimeout(SELECTION_SECONDS, TimeUnit.SECONDS));
      run(
          number -> collection.insertOne(new Document("_id", number)),
          () -> collection.find().map(it -> it.getLong("_id")).into(new ArrayList<>()),
          pauseMillis);
    }
  }

  /** Writes numbers until the input ends, and prints the lines that a {@link Writer} reads. */
  static void run(LongConsumer write, Supplier<List<Long>> readBack, long pauseMillis)
      throws InterruptedException {
    Thread reader = Thread.ofPlatform().daemon().start(WriterMain::awaitEndOfInput);
    Set<Long> acknowledged = new TreeSet<>();
    for (long number = 0; reader.isAlive(); number++) {
      if (isAcknowledged(write, number)) {
        acknowledged.add(number);
      }
      reader.join(pauseMillis);
    }
    readBack.get().forEach(acknowledged::remove);
    acknowledged.forEach(number -> System.out.println("missing " + number));
    System.out.println("done");
  }

  private static boolean isAcknowledged(LongConsumer write, long number) {
    try {
      write.accept(number);
    } catch (MongoException e) {
      System.out.println("failed " + number + " " + e.toString().replace('\n', ' '));
      return false;
    }
    System.out.println("ok " + number + " " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    return true;
  }

  static MongoClient client(String uri) {
    return MongoClients.create(
        MongoClientSettings.builder()
            .applyConnectionString(new ConnectionString(uri))
            .retryWrites(true)
            .applyToClusterSettings(
                c -> c.serverSelectionTimeout(SELECTION_SECONDS, TimeUnit.SECONDS))
            .build());
  }

  static void awaitEndOfInput() {
    try {
      while (System.in.read() >= 0) {
        // The content does not matter.
      }
    } catch (IOException e) {
      // An input that can't be read has ended, too.
    }
  }
}
