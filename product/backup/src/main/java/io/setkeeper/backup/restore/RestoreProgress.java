package io.setkeeper.backup.restore;

import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.repository.report.ReportText;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** The lines that say twice a minute for how long a restore will still run. */
final class RestoreProgress implements AutoCloseable {
  private static final Duration EVERY = Duration.ofSeconds(30);

  private final Thread thread;

  /**
   * Begins to print.
   *
   * @param restoreTest the last restore test, which has restored about the same data
   */
  RestoreProgress(Optional<RestoreTestResult> restoreTest, Consumer<String> out) {
    Instant begun = Instant.now();
    out.accept(ReportText.estimate(restoreTest, Duration.ZERO));
    thread = Thread.ofVirtual().name("progress").start(() -> print(restoreTest, begun, out));
  }

  private static void print(
      Optional<RestoreTestResult> restoreTest, Instant begun, Consumer<String> out) {
    try {
      while (true) {
        Thread.sleep(EVERY);
        out.accept(ReportText.estimate(restoreTest, Duration.between(begun, Instant.now())));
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
