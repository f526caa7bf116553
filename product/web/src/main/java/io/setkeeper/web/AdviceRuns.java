package io.setkeeper.web;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.CommandException;
import io.setkeeper.status.Redaction;
import io.setkeeper.status.advise.Advice;
import io.setkeeper.status.advise.AdviceJson;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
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
 * The advice about the deployments of one site. It needs the members' logs, so it is read only on
 * request, for one deployment at a time, and for a limited time. All tabs share the latest result.
 */
public final class AdviceRuns implements AutoCloseable {
  /** The field that is not redacted: masks would break its commands, which name no credentials. */
  static final String FIELD = "advice";

  private static final Map<String, Duration> PERIODS =
      Map.of("15m", Duration.ofMinutes(15), "1h", Duration.ofHours(1), "24h", Duration.ofDays(1));
  private static final int MOST_ROWS = 50;

  private final Map<Query.Name, ObjectNode> results = new ConcurrentHashMap<>();
  private final Map<Query.Name, String> requests = new ConcurrentHashMap<>();
  private final ExecutorService queue =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());
  private final BiFunction<Query.Name, Instant, Advice> reader;
  private final Duration limit;

  /**
   * @param reader reads the advice since a time
   */
  AdviceRuns(BiFunction<Query.Name, Instant, Advice> reader, Duration limit) {
    this.reader = reader;
    this.limit = limit;
  }

  /**
   * Returns the latest result at once.
   *
   * @param period starts a reading, unless one is in progress
   */
  ObjectNode look(Query.Name name, Optional<String> period) {
    period.ifPresent(it -> start(name, it));
    // A request is removed after its result was stored, so it must be looked at first.
    ObjectNode json = Json.object().put("isReading", requests.containsKey(name));
    return json.setAll(results.getOrDefault(name, Json.object()));
  }

  private void start(Query.Name name, String period) {
    Duration age = PERIODS.get(period);
    if (age == null) {
      throw new CommandException(
          "The web UI has no period '%s'".formatted(period),
          "Choose 15m, 1h or 24h, or run: setkeeper advise --since TIME");
    }
    if (requests.putIfAbsent(name, period) == null) {
      queue.execute(() -> run(name, age));
    }
  }

  private void run(Query.Name name, Duration age) {
    FutureTask<Advice> task = new FutureTask<>(() -> reader.apply(name, Instant.now().minus(age)));
    Thread.startVirtualThread(task);
    try {
      results.put(name, json(task.get(limit.toMillis(), TimeUnit.MILLISECONDS)));
    } catch (ExecutionException e) {
      fail(name, e.getCause() instanceof RuntimeException it ? it : new IllegalStateException(e));
    } catch (TimeoutException _) {
      fail(
          name,
          new CommandException(
              "The members and their logs were not read within %d s".formatted(limit.toSeconds()),
              "Choose a shorter period. The command setkeeper advise has no such limit"));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      task.cancel(true);
      requests.remove(name);
    }
  }

  private void fail(Query.Name name, RuntimeException e) {
    results.put(name, Json.object().set("failure", FailureJson.json(FailureJson.explained(e))));
  }

  /** A result: the JSON of {@code setkeeper advise}, with its first rows. Pure. */
  public static ObjectNode json(Advice advice) {
    ObjectNode json =
        AdviceJson.of(
            new Advice(
                advice.target(),
                first(advice.findings()),
                first(advice.slowOperations()),
                advice.period(),
                advice.unread(),
                advice.notes()));
    json.put("findingCount", advice.findings().size());
    json.put("operationCount", advice.slowOperations().size());
    // These quote the errors of other programs.
    json.set("unread", Redaction.of(json.path("unread"), Optional.empty()));
    return Json.object().set(FIELD, json);
  }

  private static <T> List<T> first(List<T> all) {
    return all.stream().limit(MOST_ROWS).toList();
  }

  @Override
  public void close() {
    queue.shutdownNow();
  }
}
