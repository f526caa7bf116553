package io.setkeeper.keeper.loop;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A signal that wakes the control loop. Any thread may send it. Several signals wake the loop only
 * once.
 */
public final class WakeupSignal {
  private final Semaphore signals = new Semaphore(0);

  /** Wakes the loop because something changed. */
  public void ring() {
    if (signals.availablePermits() == 0) {
      signals.release();
    }
  }

  /**
   * Waits for the signal, or until the time is up. Returns at once if the signal was sent since the
   * last wait.
   */
  void await(Duration longest) throws InterruptedException {
    if (signals.tryAcquire(longest.toMillis(), TimeUnit.MILLISECONDS)) {
      signals.drainPermits();
    }
  }
}
