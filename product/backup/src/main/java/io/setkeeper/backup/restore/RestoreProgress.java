package io.setkeeper.backup.restore;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/** The thread that says for how long a restore will still run. */
public final class RestoreProgress implements AutoCloseable {

  private final Thread thread;

  /**
   * Begins to print.
   *
   * @param print gets the time that has passed
   */
  public RestoreProgress(Duration every, Consumer<Duration> print) {
    Instant begun = Instant.now();
    print.accept(Duration.ZERO);
    thread = Thread.ofVirtual().name("progress").start(() -> repeat(every, begun, print));
  }

  private static void repeat(Duration every, Instant begun, Consumer<Duration> print) {
    try {
      while (true) {
        Thread.sleep(every);
        print.accept(Duration.between(begun, Instant.now()));
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
