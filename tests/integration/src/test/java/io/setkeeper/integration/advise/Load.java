package io.setkeeper.integration.advise;

import static org.awaitility.Awaitility.await;

import io.setkeeper.fixture.TestSet;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** Threads that repeat a request until they are closed. Closing throws if a request has failed. */
final class Load implements AutoCloseable {
  private static final int FEWEST_REQUESTS = 10;

  private final long started = System.nanoTime();
  private final AtomicInteger requests = new AtomicInteger();
  private final List<CompletableFuture<Void>> threads;
  private volatile boolean isClosed;

  /**
   * @param pause the time between two requests of a thread
   * @param request gets another number in each call
   */
  Load(int threadCount, Duration pause, IntConsumer request) {
    threads =
        Stream.generate(() ->
                CompletableFuture.runAsync(
                    () -> repeat(request, pause), Thread.ofPlatform()::start))
            .limit(threadCount)
            .toList();
  }

  private void repeat(IntConsumer request, Duration pause) {
    while (!isClosed) {
      request.accept(requests.getAndIncrement());
      LockSupport.parkNanos(pause.toNanos());
    }
  }

  Duration age() {
    return Duration.ofNanos(System.nanoTime() - started);
  }

  void awaitAge(Duration age) {
    await().atMost(TestSet.TIMEOUT).until(() -> age().compareTo(age) >= 0);
  }

  /** Waits until several requests have ended, however slow the machine is. */
  void awaitRequests() {
    await()
        .atMost(TestSet.TIMEOUT)
        .until(() ->
            requests.get() >= FEWEST_REQUESTS + threads.size()
                || threads.stream().anyMatch(CompletableFuture::isDone));
  }

  @Override
  public void close() {
    isClosed = true;
    CompletableFuture.allOf(threads.toArray(CompletableFuture<?>[]::new)).join();
  }
}
