package io.setkeeper.server.mongod;

import java.util.function.Consumer;

/** The progress of a download as lines, one for each quarter. */
final class ProgressLines implements Progress {
  private static final int STEP = 25;

  private final String what;
  private final Consumer<String> out;
  private long next = STEP;

  ProgressLines(String what, Consumer<String> out) {
    this.what = what;
    this.out = out;
  }

  @Override
  public void at(long bytes, long all) {
    long percent = all <= 0 ? 0 : 100 * bytes / all;
    if (percent >= next) {
      next = percent - percent % STEP + STEP;
      out.accept("%s: %d %%".formatted(what, percent));
    }
  }

  @Override
  public void end() {}
}
