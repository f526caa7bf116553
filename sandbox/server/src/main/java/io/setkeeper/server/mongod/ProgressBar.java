package io.setkeeper.server.mongod;

import java.io.PrintStream;
import java.time.Duration;

/** The progress of a download as a bar on a terminal. It disappears when the download ends. */
final class ProgressBar implements Progress {
  private static final long INTERVAL = Duration.ofMillis(100).toNanos();
  private static final int WIDTH = 30;
  private static final long MEGABYTE = 1_000_000;

  private final String what;
  private final PrintStream terminal;
  private long drawn = System.nanoTime() - INTERVAL;

  ProgressBar(String what, PrintStream terminal) {
    this.what = what;
    this.terminal = terminal;
  }

  @Override
  public void at(long bytes, long all) {
    if (System.nanoTime() - drawn >= INTERVAL) {
      drawn = System.nanoTime();
      terminal.print("\r\u001b[K" + line(bytes, all));
      terminal.flush();
    }
  }

  private String line(long bytes, long all) {
    if (all <= 0) {
      return "%s: %d MB".formatted(what, bytes / MEGABYTE);
    }
    int filled = (int) (WIDTH * bytes / all);
    return "%s [%s%s] %d of %d MB"
        .formatted(
            what, "=".repeat(filled), " ".repeat(WIDTH - filled), bytes / MEGABYTE, all / MEGABYTE);
  }

  @Override
  public void end() {
    terminal.print("\r\u001b[K");
    terminal.flush();
  }
}
