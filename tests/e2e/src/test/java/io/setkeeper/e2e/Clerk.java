package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoException;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoDatabase;
import io.setkeeper.fixture.TestSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A client that changes a database of its own, one step after the other. It repeats a step until a
 * majority has acknowledged it, so it knows what the database had at each second.
 */
final class Clerk implements AutoCloseable {
  /**
   * A change.
   *
   * @param write makes it; a repetition changes nothing more
   * @param effect makes the same change to the expected content
   */
  record Step(BiConsumer<MongoDatabase, ClientSession> write, Consumer<Content> effect) {}

  private final String database;
  private final IntFunction<Step> steps;
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> work;

  /** The second of each step's acknowledgement, by the primary's clock. */
  private final List<Integer> acknowledged = new CopyOnWriteArrayList<>();

  private volatile String failure = "none";

  /** Starts to write. */
  Clerk(MongoClient client, String database, Duration pause, IntFunction<Step> steps) {
    this.database = database;
    this.steps = steps;
    this.work =
        thread.scheduleWithFixedDelay(
            () -> attempt(client), 0, pause.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void attempt(MongoClient client) {
    try (ClientSession session = client.startSession()) {
      steps.apply(acknowledged.size()).write().accept(client.getDatabase(database), session);
      acknowledged.add(session.getOperationTime().getTime());
    } catch (MongoException e) {
      failure = e.toString();
    }
  }

  /** Waits until a step was acknowledged after a second. */
  void awaitStepAfter(Instant second) {
    TestSet.patiently("a write to " + database)
        .untilAsserted(() ->
            assertThat(acknowledged.size())
                .as("last failure: %s", failure)
                .isGreaterThan(stepsUntil(second)));
  }

  /** Returns the number of steps that were acknowledged up to the end of a second. */
  int stepsUntil(Instant second) {
    return (int) acknowledged.stream().filter(at -> at <= second.getEpochSecond()).count();
  }

  /**
   * Returns how a restored database differs from what was acknowledged up to a second. The one step
   * that was in progress may be there, too, but only as a whole.
   */
  List<String> differences(MongoClient restored, Instant second) {
    Content found = Content.of(restored.getDatabase(database));
    int done = stepsUntil(second);
    return found.equals(after(done + 1)) ? List.of() : found.differences(after(done));
  }

  private Content after(int count) {
    Content content = new Content(new TreeMap<>());
    IntStream.range(0, count).mapToObj(steps).forEach(step -> step.effect().accept(content));
    return content;
  }

  String database() {
    return database;
  }

  @Override
  public void close() {
    work.cancel(true);
    thread.close();
  }
}
