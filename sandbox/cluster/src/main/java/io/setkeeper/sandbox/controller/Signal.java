package io.setkeeper.sandbox.controller;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A wake-up signal for one waiting thread. Several signals before the thread wakes count as one.
 */
public final class Signal {
  private final Semaphore raised = new Semaphore(0);

  /** Wakes the thread. If it is not waiting, its next wait ends at once. */
  public void raise() {
    raised.release();
  }

  /** Waits for a signal, or until the given time. */
  public void await(Optional<Instant> atLatest) throws InterruptedException {
    if (atLatest.isPresent()) {
      long millis = Math.max(0, Duration.between(Instant.now(), atLatest.get()).toMillis() + 1);
      if (raised.tryAcquire(millis, TimeUnit.MILLISECONDS)) {
        raised.drainPermits();
      }
      return;
    }
    raised.acquire();
    raised.drainPermits();
  }
}
