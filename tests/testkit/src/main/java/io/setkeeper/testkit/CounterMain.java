package io.setkeeper.testkit;

import com.mongodb.MongoException;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.UpdateOneModel;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.bson.Document;

/**
 * The program of a {@link Writer} that increments three counters at the same time: by single
 * retryable writes, by batches, and in transactions. At the end, a counter that differs from its
 * acknowledged increments is reported as a failed write.
 */
public final class CounterMain {
  private static final Document INCREMENT = new Document("$inc", new Document("n", 1L));
  private static final int BATCH = 5;

  private enum Style {
    SINGLE,
    BATCH,
    TRANSACTION
  }

  private final MongoClient client;
  private final MongoCollection<Document> counters;
  private final Thread input = Thread.ofPlatform().daemon().start(WriterMain::awaitEndOfInput);
  private long number;

  private CounterMain(MongoClient client, String collection) {
    this.client = client;
    this.counters = client.getDatabase("story").getCollection(collection);
  }

  /**
   * Runs the client.
   *
   * @param args as for {@link WriterMain}
   */
  public static void main(String[] args) throws InterruptedException, ExecutionException {
    try (MongoClient client = WriterMain.client(args[0] + "&w=majority");
        ExecutorService threads = Executors.newCachedThreadPool()) {
      CounterMain main = new CounterMain(client, args[1]);
      List<Future<Optional<String>>> differences =
          Stream.of(Style.values())
              .map(style -> threads.submit(() -> main.count(style, Long.parseLong(args[2]))))
              .toList();
      for (Future<Optional<String>> difference : differences) {
        difference.get().ifPresent(main::failed);
      }
      System.out.println("done");
    }
  }

  /** Counts until the input ends, and returns how the counter differs. */
  private Optional<String> count(Style style, long pauseMillis) throws InterruptedException {
    Document counter = new Document("_id", style.name());
    counters.insertOne(new Document(counter).append("n", 0L));
    long acknowledged = 0;
    while (input.isAlive()) {
      try {
        acknowledged += increment(style, counter);
        succeeded();
      } catch (MongoException e) {
        failed(style + ": " + e);
      }
      input.join(pauseMillis);
    }
    long found = Objects.requireNonNull(counters.find(counter).first()).getLong("n");
    return found == acknowledged
        ? Optional.empty()
        : Optional.of("%s counts %d after %d increments".formatted(style, found, acknowledged));
  }

  private int increment(Style style, Document counter) {
    switch (style) {
      case SINGLE -> counters.updateOne(counter, INCREMENT);
      case BATCH ->
          counters.bulkWrite(
              Collections.nCopies(BATCH, new UpdateOneModel<Document>(counter, INCREMENT)));
      case TRANSACTION -> {
        try (ClientSession session = client.startSession()) {
          session.withTransaction(() -> counters.updateOne(session, counter, INCREMENT));
        }
      }
    }
    return style == Style.BATCH ? BATCH : 1;
  }

  private synchronized void succeeded() {
    System.out.println("ok " + number++ + " " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
  }

  private synchronized void failed(String why) {
    System.out.println("failed " + number++ + " " + why.replace('\n', ' '));
  }
}
