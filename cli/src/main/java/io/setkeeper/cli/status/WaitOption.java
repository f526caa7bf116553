package io.setkeeper.cli.status;

import io.setkeeper.remote.CommandException;
import io.setkeeper.system.Poll;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The options with which {@code status} waits for health. */
final class WaitOption {
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration DEFAULT = Duration.ofMinutes(10);

  @Option(
      names = "--wait",
      description =
          "Waits until the set or the sharded cluster is healthy, and then shows it. It does not wait for one that is stopped or paused.")
  private boolean waits;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      description = "How long --wait waits, such as 90s. Default: 10m.")
  private Optional<Duration> timeout = Optional.empty();

  /** Refuses options that do not fit together. */
  void check(boolean showsOneOnce) {
    if (timeout.isPresent() && !waits) {
      throw new CommandException("--timeout needs --wait", "Add --wait");
    }
    if (waits && !showsOneOnce) {
      throw new CommandException(
          "--wait waits for one set or cluster, so it can't be combined with --watch or -A",
          "Omit one of them");
    }
  }

  /**
   * Reads a state: once, or else until it is final or the time is over.
   *
   * @param isFinal whether a wait can add nothing to a state
   * @param progress gets each new obstacle
   */
  <T> T read(
      Supplier<T> reader, Predicate<T> isFinal, Function<T, String> obstacle, PrintWriter progress)
      throws InterruptedException {
    Poll poll = Poll.of(PAUSE, timeout.orElse(DEFAULT));
    T state = reader.get();
    String shown = "";
    while (waits && !isFinal.test(state) && !poll.isOver()) {
      if (!obstacle.apply(state).equals(shown)) {
        shown = obstacle.apply(state);
        progress.println("Not healthy yet: " + shown);
        progress.flush();
      }
      Thread.sleep(PAUSE);
      state = reader.get();
    }
    return state;
  }
}
