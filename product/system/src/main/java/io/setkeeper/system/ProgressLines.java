package io.setkeeper.system;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The reporter of long work, which tells at most one line in ten seconds. */
public final class ProgressLines {
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final Consumer<String> out;
  private Poll pause = Poll.of(Duration.ZERO, INTERVAL);

  public ProgressLines(Consumer<String> out) {
    this.out = out;
  }

  public void tell(Supplier<String> line) {
    if (pause.isOver()) {
      out.accept(line.get());
      pause = Poll.of(Duration.ZERO, INTERVAL);
    }
  }
}
