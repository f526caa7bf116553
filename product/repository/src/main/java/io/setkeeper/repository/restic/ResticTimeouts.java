package io.setkeeper.repository.restic;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The limits of one run of restic. From 0.17 on, restic repeats a request that fails for 15
 * minutes. Before that, it waits for an answer without a limit.
 *
 * @param idle the longest time without progress
 * @param failing the longest time without progress in which restic reports failed requests
 * @param report the time between two lines of progress
 * @param reconnects whether restic may repeat a request for which it got no connection
 */
record ResticTimeouts(Duration idle, Duration failing, Duration report, boolean reconnects) {
  private static final Duration REPORT = Duration.ofSeconds(30);

  /** The upload of hours must outlast a short outage. */
  private static final ResticTimeouts TRANSFER =
      new ResticTimeouts(Duration.ofMinutes(10), Duration.ofMinutes(10), REPORT);

  /** A question is cheap to repeat, and a person may wait for the answer. */
  private static final ResticTimeouts QUESTION =
      new ResticTimeouts(Duration.ofMinutes(2), Duration.ofSeconds(15), REPORT);

  /** A storage that only the pods can reach may refuse this machine, or not answer it at all. */
  private static final ResticTimeouts WITH_FALLBACK =
      new ResticTimeouts(Duration.ofSeconds(30), QUESTION.failing, REPORT, false);

  private static final Set<String> QUESTIONS = Set.of("snapshots", "cat", "list", "key", "version");

  ResticTimeouts(Duration idle, Duration failing, Duration report) {
    this(idle, failing, report, true);
  }

  /** The limits of a command. */
  static ResticTimeouts with(List<String> arguments, Map<String, String> environment) {
    if (new RepositoryVariables(environment).hasFallback()) {
      return WITH_FALLBACK;
    }
    return QUESTIONS.contains(arguments.getFirst()) ? QUESTION : TRANSFER;
  }
}
