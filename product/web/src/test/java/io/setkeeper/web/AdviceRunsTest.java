package io.setkeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.status.advise.Advice;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class AdviceRunsTest {
  private static final Query.Name ORDERS = new Query.Name("shop", "orders", false);
  private static final Optional<String> HOUR = Optional.of("1h");

  private final List<Instant> readings = new CopyOnWriteArrayList<>();
  private final CountDownLatch logsEnd = new CountDownLatch(1);
  private final AtomicBoolean isInterrupted = new AtomicBoolean();

  @Test
  void requestsDuringAReadingShareItAndALookStartsNone() {
    try (AdviceRuns runs = new AdviceRuns((_, since) -> read(since), Duration.ofHours(1))) {
      assertThat(runs.look(ORDERS, HOUR).path("isReading").asBoolean()).isTrue();
      assertThat(runs.look(ORDERS, HOUR).has("advice")).isFalse();
      logsEnd.countDown();

      assertThat(result(runs).at("/advice/findings/0/code").asString()).isEqualTo("index-missing");
      assertThat(readings).singleElement().matches(Instant.now().minusSeconds(3599)::isAfter);
    }
  }

  @Test
  void aReadingThatTakesTooLongIsInterruptedAndNamed() {
    try (AdviceRuns runs = new AdviceRuns((_, since) -> read(since), Duration.ofMillis(200))) {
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

    JsonNode advice = AdviceRuns.json(many).path("advice");

    assertThat(advice.path("slowOperations").size()).isEqualTo(50);
    assertThat(advice.path("operationCount").asInt()).isEqualTo(700);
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

  private static JsonNode result(AdviceRuns runs) {
    return await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> runs.look(ORDERS, Optional.empty()), it -> !it.path("isReading").asBoolean());
  }
}
