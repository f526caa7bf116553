package io.setkeeper.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.keeper.sharding.Coordinator;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CoordinatorTest {
  @Test
  void itsThreadOutlivesAnError() {
    CompletableFuture<Thread> started = new CompletableFuture<>();
    Coordinator coordinator =
        new Coordinator(
            (_, _) -> {
              started.complete(Thread.currentThread());
              throw new AssertionError("of the driver");
            },
            List.of(),
            () -> {},
            InstantSource.system());
    try {
      coordinator.coordinate(Optional.of("shop"));
      Thread thread = started.join();

      await().until(() -> !thread.isAlive() || thread.getState() == Thread.State.TIMED_WAITING);
      assertThat(thread.isAlive()).isTrue();
    } finally {
      coordinator.stop();
    }
  }
}
