package io.setkeeper.status.view;

import io.setkeeper.remote.CommandException;
import io.setkeeper.status.problem.Problem;
import io.setkeeper.status.problem.ProblemText;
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
  public void check(List<Problem> problems, String obstacle, String advice) {
    List<ProblemText> lasting = ProblemText.of(problems.stream().filter(Problem::lasting).toList());
    if (!lasting.isEmpty()) {
      throw new CommandException(lasting.getFirst().causeAndLog(), remedy(lasting));
    }
    if (clock.isOver()) {
      List<ProblemText> texts = ProblemText.of(problems);
      String cause = texts.isEmpty() ? obstacle : texts.getFirst().causeAndLog();
      throw CommandException.notHealthy(
          "%s after %d s: %s".formatted(failure, timeout.toSeconds(), cause),
          texts.isEmpty() ? advice : remedy(texts));
    }
  }

  /** The first problem's remedy, and then the other problems. */
  private static String remedy(List<ProblemText> texts) {
    return String.join(
        "\n",
        Stream.concat(
                Stream.of(texts.getFirst().remedy()),
                texts.stream().skip(1).flatMap(text -> text.lines().stream()))
            .toList());
  }
}
