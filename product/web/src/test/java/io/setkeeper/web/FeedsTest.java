package io.setkeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.remote.CommandException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class FeedsTest {
  private static final Duration PAUSE = Duration.ofMillis(1);

  @Test
  void oneLookCausesOneReadingAndThenTheSourceIsClosed() {
    List<String> calls = new CopyOnWriteArrayList<>();
    Feeds.Source<Boolean> source =
        new Feeds.Source<>() {
          @Override
          public Boolean read() {
            return calls.add("read");
          }

          @Override
          public void close() {
            calls.add("close");
          }
        };
    try (Feeds<String, Boolean> feeds = new Feeds<>(PAUSE, Duration.ofMillis(100), _ -> source)) {
      feeds.look("a");

      await().untilAsserted(() -> assertThat(calls).containsExactly("read", "close"));
    }
  }

  @Test
  void aFailureKeepsTheLastValueUntilAReadingSucceeds() {
    AtomicReference<Optional<String>> next = new AtomicReference<>(Optional.of("old"));
    try (Feeds<String, String> feeds =
        new Feeds<>(
            PAUSE,
            Site.Pace.IDLE,
            _ -> () -> next.get().orElseThrow(() -> new CommandException("Away", "Wait")))) {
      await().until(() -> feeds.look("a").value().isPresent());

      next.set(Optional.empty());
      await().until(() -> feeds.look("a").failure().isPresent());
      assertThat(feeds.look("a").value()).contains("old");

      next.set(Optional.of("new"));
      await().until(() -> feeds.look("a").failure().isEmpty());
      assertThat(feeds.look("a").value()).contains("new");
    }
  }
}
