package io.setkeeper.backup.agent;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A clock for blocking code. Each task has a thread, but only one runs at a time, and time passes
 * only while it sleeps. So a run depends on nothing but its seed.
 */
final class VirtualTime implements InstantSource {
  private static final Comparator<Wake> ORDER =
      Comparator.comparing(Wake::at).thenComparingLong(Wake::number);

  private record Task(Semaphore turn, BooleanSupplier isAlive) {}

  private record Wake(Instant at, long number, Task task) {}

  /** Ends a task. No code of the product catches it, as none runs after SIGKILL. */
  private static final class Killed extends Error {
    private static final long serialVersionUID = 1;

    Killed() {
      super(null, null, false, false);
    }
  }

  private final PriorityQueue<Wake> sleeping = new PriorityQueue<>(ORDER);
  private final Consumer<Throwable> failures;
  private Task running = new Task(new Semaphore(0), () -> true);
  private Instant now;
  private long wakes;

  /** The calling thread is the first task. */
  VirtualTime(Instant start, Consumer<Throwable> failures) {
    this.now = start;
    this.failures = failures;
  }

  @Override
  public Instant instant() {
    return now;
  }

  /** Starts a task, which ends in its next sleep once it is no longer alive. */
  void start(BooleanSupplier isAlive, TaskThreads.Work work) {
    Task task = new Task(new Semaphore(0), isAlive);
    sleeping.add(new Wake(now, wakes++, task));
    Thread.startVirtualThread(() -> {
      task.turn().acquireUninterruptibly();
      try {
        checkAlive();
        work.run();
      } catch (Killed expected) {
        // Its process is gone.
      } catch (InterruptedException | RuntimeException | AssertionError e) {
        failures.accept(e);
      } finally {
        wakeNext().turn().release();
      }
    });
  }

  /** Lets the other tasks run. */
  void sleep(Duration time) {
    Task self = running;
    sleeping.add(new Wake(now.plus(time), wakes++, self));
    Task next = wakeNext();
    if (!next.equals(self)) {
      next.turn().release();
      self.turn().acquireUninterruptibly();
    }
    checkAlive();
  }

  /** Waits until the other tasks have ended. */
  void awaitEnd() {
    while (!sleeping.isEmpty()) {
      sleep(Duration.ofHours(1));
    }
  }

  private Task wakeNext() {
    Wake next = Objects.requireNonNull(sleeping.poll());
    now = next.at();
    running = next.task();
    return running;
  }

  private void checkAlive() {
    if (!running.isAlive().getAsBoolean()) {
      throw new Killed();
    }
  }
}
