package io.setkeeper.status.view;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.remote.CommandException;
import io.setkeeper.status.problem.Problems;
import io.setkeeper.system.Poll;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The limit of a wait for a healthy deployment, or for ready pods.
 *
 * @param failure the start of the message, such as {@code rs0 is not healthy}
 */
public record HealthDeadline(String failure, Duration timeout, Poll clock) {
  /** Starts the time. */
  public HealthDeadline(String failure, Duration timeout) {
    this(failure, timeout, Poll.of(Duration.ZERO, timeout));
  }

  /**
   * Fails early if a problem needs a person, and otherwise when the time is over.
   *
   * @param obstacle the cause, if no problem says more
   * @param advice the remedy, if no problem says more
   */
  public void check(List<Diagnostic> problems, String obstacle, String advice) {
    List<Diagnostic> lasting =
        Problems.grouped(problems.stream().filter(Diagnostic::lasting).toList());
    if (!lasting.isEmpty()) {
      throw new CommandException(lasting.getFirst().causeAndLog(), remedy(lasting));
    }
    if (clock.isOver()) {
      List<Diagnostic> texts = Problems.grouped(problems);
      String cause = texts.isEmpty() ? obstacle : texts.getFirst().causeAndLog();
      throw CommandException.notHealthy(
          "%s after %d s: %s".formatted(failure, timeout.toSeconds(), cause),
          texts.isEmpty() ? advice : remedy(texts));
    }
  }

  /** The first problem's remedy, and then the other problems. */
  private static String remedy(List<Diagnostic> texts) {
    return String.join(
        "\n",
        Stream.concat(
                Stream.of(texts.getFirst().remedy()),
                texts.stream().skip(1).flatMap(text -> text.lines().stream()))
            .toList());
  }
}
