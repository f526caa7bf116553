package io.setkeeper.keeper.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.history.History;
import io.setkeeper.history.HistoryObservation;
import io.setkeeper.history.News;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HistoryWriterTest {
  private final InstantSource clock = InstantSource.system();
  private final List<History> written = new CopyOnWriteArrayList<>();

  private News news() {
    HistoryObservation primary = new Night().is("P").sidecar(0).journal.sighting();
    return new News(clock.instant(), primary, Map.of(), List.of(), List.of());
  }

  @Test
  void aWriteThatFailsIsRepeatedAndTheLastOneSaysThatTheSidecarHasEnded() {
    AtomicInteger attempts = new AtomicInteger();
    try (HistoryWriter writer =
        new HistoryWriter(
            change -> {
              change.of(History.EMPTY, clock.instant()).ifPresent(written::add);
              return attempts.incrementAndGet() == 1
                  ? new Outcome.Stale("conflict")
                  : new Outcome.Done();
            },
            clock)) {
      writer.start();
      writer.add(news());
      await().until(() -> attempts.get() == 2);
    }

    await()
        .untilAsserted(() ->
            assertThat(written)
                .map(it -> it.recorder().pod())
                .containsExactly("mongo-0", "mongo-0", ""));
  }

  @Test
  void anApiServerThatNeverAnswersHoldsUpNeitherThePassesNorTheEnd() {
    Semaphore answer = new Semaphore(0);
    try (HistoryWriter writer =
        new HistoryWriter(
            _ -> {
              answer.acquireUninterruptibly();
              return new Outcome.Done();
            },
            clock)) {
      writer.start();
      News news = news();
      writer.add(news);
      await().until(answer::hasQueuedThreads);
      IntStream.range(0, 10_000).forEach(_ -> writer.add(news));
    }

    assertThat(answer.hasQueuedThreads()).isTrue();
    answer.release();
  }
}
