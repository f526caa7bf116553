package io.setkeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.advise.Advice;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class AnalysesTest {
  private static final Query.Name ORDERS = new Query.Name("shop", "orders", false);
  private static final Optional<String> HOUR = Optional.of("1h");

  private final List<Instant> readings = new CopyOnWriteArrayList<>();
  private final CountDownLatch logsEnd = new CountDownLatch(1);
  private final AtomicBoolean isInterrupted = new AtomicBoolean();

  @Test
  void requestsDuringAReadingShareItAndALookStartsNone() {
    try (Analyses runs = advice(Duration.ofHours(1))) {
      assertThat(runs.look(ORDERS, HOUR).path("isReading").asBoolean()).isTrue();
      assertThat(runs.look(ORDERS, HOUR).has("advice")).isFalse();
      logsEnd.countDown();

      assertThat(result(runs).at("/advice/findings/0/code").asString()).isEqualTo("index-missing");
      assertThat(readings).singleElement().matches(Instant.now().minusSeconds(3599)::isAfter);
    }
  }

  @Test
  void aReadingThatTakesTooLongIsInterruptedAndNamed() {
    try (Analyses runs = advice(Duration.ofMillis(200))) {
      var _ = runs.look(ORDERS, HOUR);

      assertThat(result(runs).path("failure").toString()).contains("Choose a shorter period");
      await().until(() -> readings.isEmpty() || isInterrupted.get());
    }
  }

  @Test
  void onlyTheFirstRowsAreSentWithTheNumberOfAll() {
    Advice slow = MadeUpAdvice.SLOW;
    Advice many =
        new Advice(
            slow.target(),
            List.of(),
            Collections.nCopies(700, slow.slowOperations().getFirst()),
            slow.period(),
            List.of(),
            List.of());

    JsonNode advice = AnalysisJson.advice(many);

    assertThat(advice.path("slowOperations").size()).isEqualTo(50);
    assertThat(advice.path("operationCount").asInt()).isEqualTo(700);
  }

  @Test
  void aResultNamesItsPeriod() {
    try (Analyses runs = advice(Duration.ofHours(1))) {
      assertThat(runs.look(ORDERS, Optional.of("15m")).path("since").asString()).isEqualTo("15m");
      logsEnd.countDown();

      assertThat(result(runs).path("since").asString()).isEqualTo("15m");
    }
  }

  @Test
  void theNewestAccidentsAreSentWithTheNumberOfAll() {
    ObjectNode log = Json.object();
    IntStream.range(0, 70).forEach(it -> Json.list(log, "events").addObject().put("time", it));

    JsonNode accidents = AnalysisJson.accidents(log, List.of(), Instant.EPOCH);

    assertThat(accidents.findValuesAsString("time")).hasSize(50).startsWith("69", "68");
    assertThat(accidents.path("eventCount").asInt()).isEqualTo(70);
  }

  @Test
  void theErrorsAndWarningsOfASearchLoseTheirPasswords() {
    JsonNode log = Json.parse("{\"errors\": [\"orders: rest:https://ann:hunter2@host fails\"]}");

    assertThat(
            AnalysisJson.accidents(log, List.of("Warning: token=hunter2"), Instant.EPOCH)
                .findValuesAsString("cause"))
        .containsExactly("token=***", "orders: rest:https://ann:***@host fails");
  }

  private Analyses advice(Duration limit) {
    return new Analyses(
        Analyses.Kind.ADVICE, (_, since) -> AnalysisJson.advice(read(since)), limit);
  }

  private Advice read(Instant since) {
    readings.add(since);
    try {
      logsEnd.await();
    } catch (InterruptedException _) {
      isInterrupted.set(true);
    }
    return MadeUpAdvice.SLOW;
  }

  private static JsonNode result(Analyses runs) {
    return await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> runs.look(ORDERS, Optional.empty()), it -> !it.path("isReading").asBoolean());
  }
}
