package io.setkeeper.server.control;

import com.mongodb.MongoCommandException;
import com.mongodb.MongoException;
import com.mongodb.MongoSecurityException;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.UpdateOptions;
import com.mongodb.client.model.Updates;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A client that measures how long writes take. It updates one document with {@code w: majority},
 * and repeats each write until it is acknowledged. It pauses while nobody asks for its report.
 */
public final class LatencyWriter implements AutoCloseable {
  public static final String DATABASE = "setkeeper_playground";
  public static final String COLLECTION = "writes";

  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final Duration KEPT = Duration.ofMinutes(1);
  private static final Duration UNWATCHED = Duration.ofSeconds(5);

  /** A frozen primary never answers, so an attempt must end by itself. */
  private static final long ATTEMPT_MILLIS = 1000;

  /** An acknowledged write, with the time for all its attempts. */
  public record Write(Instant ended, Duration took) {}

  /**
   * What the writer has seen.
   *
   * @param writes those of the last minute
   * @param waiting the age of the write that is not acknowledged yet
   * @param error why the set refuses that write; empty if it is only slow
   */
  public record Report(List<Write> writes, long acknowledged, Duration waiting, String error) {}

  private final MongoClient client;
  private final ProcessHandle sandbox;
  private final List<Write> writes = new CopyOnWriteArrayList<>();
  private final AtomicLong acknowledged = new AtomicLong();
  private volatile Optional<Instant> begun = Optional.empty();
  private volatile Instant asked = Instant.now();
  private volatile String error = "";
  private volatile boolean isClosed;

  private LatencyWriter(String uri, ProcessHandle sandbox) {
    this.sandbox = sandbox;
    client = MongoClients.create(uri + "&appName=setkeeper-playground&timeoutMS=" + ATTEMPT_MILLIS);
  }

  /**
   * Starts a writer with a connection string that has options.
   *
   * @param sandbox the writer ends with it, because a port forward to any set may get its ports
   */
  public static LatencyWriter start(String uri, ProcessHandle sandbox) {
    LatencyWriter writer = new LatencyWriter(uri, sandbox);
    Thread.ofVirtual().name("writer").start(writer::run);
    return writer;
  }

  boolean isRunning() {
    return !isClosed && sandbox.isAlive();
  }

  public Report report(Instant now) {
    asked = now;
    writes.removeIf(write -> write.ended().plus(KEPT).isBefore(now));
    return new Report(
        List.copyOf(writes), acknowledged.get(), Duration.between(begun.orElse(now), now), error);
  }

  private void run() {
    try (client) {
      while (isRunning()) {
        if (asked.plus(UNWATCHED).isAfter(Instant.now())) {
          attempt();
        } else {
          begun = Optional.empty();
        }
        Thread.sleep(PAUSE);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void attempt() {
    Instant first = begun.orElseGet(Instant::now);
    begun = Optional.of(first);
    try {
      client
          .getDatabase(DATABASE)
          .getCollection(COLLECTION)
          .withWriteConcern(WriteConcern.MAJORITY)
          .updateOne(
              Filters.eq("_id", "writer"),
              Updates.set("at", first),
              new UpdateOptions().upsert(true));
      Instant now = Instant.now();
      // The first write also opens the connections and creates the collection.
      if (acknowledged.incrementAndGet() > 1) {
        writes.add(new Write(now, Duration.between(first, now)));
      }
      begun = Optional.empty();
      error = "";
    } catch (MongoSecurityException e) {
      error = "The set rejects the writer's credentials. Stop the writer, and start it again.";
    } catch (MongoException e) {
      error = e instanceof MongoCommandException refused ? refused.getErrorMessage() : "";
    }
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
