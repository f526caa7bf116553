package io.setkeeper.keeper;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The shutdown of the process after SIGTERM or Ctrl-C. The sidecar only has to finish its current
 * pass, so it exits within a second, with exit code 0, unless {@link #stay} gives it more time.
 */
final class Shutdown {
  /** The time for the last pass. No pass takes longer. */
  static final Duration LAST_STEP = Duration.ofSeconds(1);

  private final CountDownLatch asked = new CountDownLatch(1);
  private final Semaphore changes = new Semaphore(0);
  private volatile Runnable onRequest = () -> {};
  private volatile boolean ended;
  private volatile int exitCode;
  private volatile long deadline;

  private Shutdown() {}

  static Shutdown install() {
    Shutdown shutdown = new Shutdown();
    Runtime.getRuntime().addShutdownHook(new Thread(shutdown::end, "shutdown"));
    return shutdown;
  }

  /** Sets what to run when a shutdown is requested. Runs it at once if one was requested before. */
  void onRequest(Runnable request) {
    onRequest = request;
    if (asked()) {
      request.run();
    }
  }

  boolean asked() {
    return asked.getCount() == 0;
  }

  /** Waits until a shutdown is requested, or the time is up. */
  void await(Duration longest) {
    try {
      boolean ignored = asked.await(longest.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Gives the process this much time from now to exit, after a shutdown was requested. */
  void stay(Duration longest) {
    deadline = System.nanoTime() + longest.toNanos();
    changes.release();
  }

  /** Exits with this code. The main thread calls this when it is done. */
  void exit(int code) {
    exitCode = code;
    ended = true;
    changes.release();
    System.exit(code);
  }

  private void end() {
    stay(LAST_STEP);
    asked.countDown();
    Thread.ofVirtual().name("end").start(onRequest);
    int code = awaitTheEnd();
    System.out.flush();
    // Without halt(), a process that is ended by a signal exits with the code of that signal.
    Runtime.getRuntime().halt(code);
  }

  private int awaitTheEnd() {
    try {
      for (long left = left(); !ended && left > 0; left = left()) {
        var _ = changes.tryAcquire(left, TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (!ended) {
      System.out.println("Stopped before the last pass was complete. The next sidecar continues.");
    }
    return exitCode;
  }

  private long left() {
    return deadline - System.nanoTime();
  }
}
