package io.setkeeper.web;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.CommandException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import tools.jackson.databind.node.ObjectNode;

/**
 * The analyses of one kind for the deployments of one site. They put load on the pods, so they run
 * only on request, for one deployment at a time, and for a limited time. All tabs share the latest
 * result.
 */
final class Analyses implements AutoCloseable {
  /** The most rows of a list in a result. */
  static final int MOST_ROWS = 50;

  private static final Map<String, Duration> PERIODS =
      Map.of(
          "15m", Duration.ofMinutes(15),
          "1h", Duration.ofHours(1),
          "24h", Duration.ofDays(1),
          "7d", Duration.ofDays(7));

  /** What is analyzed. */
  enum Kind {
    ADVICE("advice", "advise", "The members and their logs were not read", "15m, 1h or 24h"),
    ACCIDENTS("accidents", "backup log", "The oplog was not searched", "1h, 24h or 7d");

    private final String field;
    private final String command;
    private final String unfinished;

    /** The offered keys of {@link #PERIODS}, as a refusal lists them. */
    private final String periods;

    Kind(String field, String command, String unfinished, String periods) {
      this.field = field;
      this.command = command;
      this.unfinished = unfinished;
      this.periods = periods;
    }

    /**
     * The name of its route, and of the field with its result. That field is not redacted: masks
     * would break its commands, which name no credentials.
     */
    String field() {
      return field;
    }
  }

  private final Map<Query.Name, ObjectNode> results = new ConcurrentHashMap<>();
  private final Map<Query.Name, String> requests = new ConcurrentHashMap<>();
  private final ExecutorService queue =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());
  private final Kind kind;
  private final BiFunction<Query.Name, Instant, ObjectNode> reader;
  private final Duration limit;

  /**
   * @param reader analyzes a deployment since a time
   */
  Analyses(Kind kind, BiFunction<Query.Name, Instant, ObjectNode> reader, Duration limit) {
    this.kind = kind;
    this.reader = reader;
    this.limit = limit;
  }

  /**
   * Returns the latest result at once, and the period that was requested last.
   *
   * @param period starts a reading, unless one is in progress
   */
  ObjectNode look(Query.Name name, Optional<String> period) {
    period.ifPresent(it -> start(name, it));
    // A request is removed after its result was stored, so it must be looked at first.
    Optional<String> running = Optional.ofNullable(requests.get(name));
    ObjectNode json = Json.object().put("isReading", running.isPresent());
    json.setAll(results.getOrDefault(name, Json.object()));
    running.ifPresent(it -> json.put("since", it));
    return json;
  }

  private void start(Query.Name name, String period) {
    Duration age = PERIODS.get(period);
    if (age == null || !kind.periods.contains(period)) {
      throw new CommandException(
          "The web UI has no period '%s'".formatted(period),
          "Choose %s, or run: setkeeper %s --since TIME".formatted(kind.periods, kind.command));
    }
    if (requests.putIfAbsent(name, period) == null) {
      queue.execute(() -> {
        try {
          results.put(name, run(name, age).put("since", period));
        } catch (InterruptedException _) {
          Thread.currentThread().interrupt();
        } finally {
          requests.remove(name);
        }
      });
    }
  }

  private ObjectNode run(Query.Name name, Duration age) throws InterruptedException {
    FutureTask<ObjectNode> task =
        new FutureTask<>(() -> reader.apply(name, Instant.now().minus(age)));
    Thread.startVirtualThread(task);
    try {
      return Json.object().set(kind.field, task.get(limit.toMillis(), TimeUnit.MILLISECONDS));
    } catch (ExecutionException e) {
      return failure(
          e.getCause() instanceof RuntimeException it ? it : new IllegalStateException(e));
    } catch (TimeoutException _) {
      return failure(
          new CommandException(
              "%s within %d s".formatted(kind.unfinished, limit.toSeconds()),
              "Choose a shorter period. The command setkeeper %s has no such limit"
                  .formatted(kind.command)));
    } finally {
      task.cancel(true);
    }
  }

  private static ObjectNode failure(RuntimeException e) {
    return Json.object().set("failure", FailureJson.json(FailureJson.explained(e)));
  }

  @Override
  public void close() {
    queue.shutdownNow();
  }
}
