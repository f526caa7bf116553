package io.setkeeper.system;

import java.util.concurrent.Semaphore;

/**
 * The signal that asks this process to end, such as Ctrl-C at a terminal. After it, other threads
 * run on for a moment, and what they wait for disappears. They have nothing to report any more.
 */
public final class ShutdownSignal {
  private ShutdownSignal() {}

  /** An action that is due if the signal comes. Closing it cancels it. */
  public interface Action extends AutoCloseable {
    @Override
    void close();
  }

  /** Whether the process is ending. */
  public static boolean received() {
    try (Action _ = then("probe", () -> {})) {
      return false;
    } catch (IllegalStateException ending) {
      return true; // the JVM takes no further hooks
    }
  }

  /**
   * Runs an action if the process is asked to end before the result is closed.
   *
   * @param name the name of the action's thread
   * @throws IllegalStateException if the process is ending already
   */
  public static Action then(String name, Runnable action) {
    Thread hook = Thread.ofPlatform().name(name).unstarted(action);
    Runtime.getRuntime().addShutdownHook(hook);
    return () -> cancel(hook);
  }

  /**
   * Runs a cleanup after Ctrl-C or SIGTERM, but not after SIGHUP, which only says that the terminal
   * is gone. Closing the result waits for a running cleanup, so that its clients stay open.
   */
  public static Action unlessHangUp(String name, Runnable cleanup) {
    Semaphore finished = new Semaphore(0);
    Runnable action =
        () -> {
          try {
            if (!isHangUp()) {
              cleanup.run();
            }
          } finally {
            finished.release();
          }
        };
    Thread hook = Thread.ofPlatform().name(name).unstarted(action);
    Runtime.getRuntime().addShutdownHook(hook);
    return () -> {
      try {
        var _ = Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException ending) {
        finished.acquireUninterruptibly();
      }
    };
  }

  /** Java has no supported API for signals, but names the thread that handles one after it. */
  private static boolean isHangUp() {
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(it -> it.getName().startsWith("SIGHUP"));
  }

  private static void cancel(Thread hook) {
    try {
      var _ = Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException ending) {
      // The action runs now.
    }
  }
}
