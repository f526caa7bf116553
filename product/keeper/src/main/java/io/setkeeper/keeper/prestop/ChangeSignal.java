package io.setkeeper.keeper.prestop;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;

/** The changes of some state, for any number of threads that wait for them. */
final class ChangeSignal {
  private final AtomicReference<CountDownLatch> next = new AtomicReference<>(new CountDownLatch(1));

  /** A latch that the next change opens. Take it before you read the state, to miss no change. */
  CountDownLatch next() {
    return next.get();
  }

  /** Wakes all threads that wait. Call it after the state has changed. */
  void announce() {
    next.getAndSet(new CountDownLatch(1)).countDown();
  }
}
