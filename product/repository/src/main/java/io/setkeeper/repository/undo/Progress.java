package io.setkeeper.repository.undo;

import io.setkeeper.system.Poll;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The reporter of long work, which tells at most one line in ten seconds. */
final class Progress {
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final Consumer<String> out;
  private Poll pause = Poll.of(Duration.ZERO, INTERVAL);

  Progress(Consumer<String> out) {
    this.out = out;
  }

  void tell(Supplier<String> line) {
    if (pause.isOver()) {
      out.accept(line.get());
      pause = Poll.of(Duration.ZERO, INTERVAL);
    }
  }
}
