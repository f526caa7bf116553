package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Background;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Two busy loops for each core of the machine. */
final class BusyLoops {
  /** How long a test keeps the machine busy, at least. */
  static final Duration LENGTH =
      Duration.ofMinutes(Long.parseLong(System.getProperty("e2e.busyMinutes", "1")));

  private BusyLoops() {}

  /** Runs the loops during a scenario. */
  static void during(Scenario scenario) throws Exception {
    List<Background> loops = new ArrayList<>();
    try {
      while (loops.size() < 2 * Runtime.getRuntime().availableProcessors()) {
        // A loop also ends if this JVM is killed.
        loops.add(
            Background.start(
                new ProcessBuilder("sh", "-c", "while [ -e /proc/$PPID ]; do :; done")));
      }
      scenario.run();
      assertThat(loops).allMatch(loop -> loop.process().isAlive());
    } finally {
      loops.forEach(Background::close);
    }
  }
}
