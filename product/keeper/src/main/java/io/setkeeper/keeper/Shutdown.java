package io.setkeeper.keeper;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The shutdown of the process after SIGTERM or Ctrl-C. The sidecar only has to finish its current
 * pass, so it exits within a second, with exit code 0, unless {@link #stay} gives it more time.
 *
 * <p>The end of a process also ends its threads and closes its ports. For a {@link SidecarThread},
 * {@link #halt} does that.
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

  private final Runnable whilePaused;
  private final List<Runnable> onHalt = new ArrayList<>();
  private volatile boolean halted;

  /**
   * @param whilePaused does not return while the sidecar is paused
   */
  Shutdown(Runnable whilePaused) {
    this.whilePaused = whilePaused;
  }

  static Shutdown install() {
    Shutdown shutdown = new Shutdown(() -> {});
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
    finish(code);
    System.exit(code);
  }

  /** Records that the main thread is done. */
  void finish(int code) {
    exitCode = code;
    ended = true;
    changes.release();
  }

  /** Adds something that {@link #halt} ends. Runs it at once if the sidecar is halted. */
  synchronized void onHalt(Runnable end) {
    if (halted) {
      end.run();
    } else {
      onHalt.add(end);
    }
  }

  /** Ends the sidecar at once, in a process that keeps running. */
  synchronized void halt() {
    halted = true;
    asked.countDown();
    onHalt.forEach(Runnable::run);
    onHalt.clear();
  }

  boolean isHalted() {
    return halted;
  }

  /**
   * Waits while the sidecar is paused.
   *
   * @throws CancellationException if it is halted
   */
  void checkpoint() {
    whilePaused.run();
    if (halted) {
      throw new CancellationException("the sidecar is halted");
    }
  }

  private void end() {
    int code = request(System.out::println);
    System.out.flush();
    // Without halt(), a process that is ended by a signal exits with the code of that signal.
    Runtime.getRuntime().halt(code);
  }

  /**
   * Requests the shutdown. Returns the exit code when the main thread is done, or its time is up.
   */
  int request(Consumer<String> out) {
    stay(LAST_STEP);
    asked.countDown();
    Thread.ofVirtual().name("end").start(onRequest);
    try {
      for (long left = left(); !ended && left > 0; left = left()) {
        var _ = changes.tryAcquire(left, TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (!ended) {
      out.accept("Stopped before the last pass was complete. The next sidecar continues.");
    }
    return exitCode;
  }

  private long left() {
    return deadline - System.nanoTime();
  }
}
