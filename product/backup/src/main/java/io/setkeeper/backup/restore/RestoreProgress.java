package io.setkeeper.backup.restore;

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
   * @param total the estimated duration
   */
  RestoreProgress(Optional<Duration> total, Consumer<String> out) {
    Instant begun = Instant.now();
    out.accept(ReportText.estimate(total, Duration.ZERO));
    thread = Thread.ofVirtual().name("progress").start(() -> print(total, begun, out));
  }

  private static void print(Optional<Duration> total, Instant begun, Consumer<String> out) {
    try {
      while (true) {
        Thread.sleep(EVERY);
        out.accept(ReportText.estimate(total, Duration.between(begun, Instant.now())));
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
