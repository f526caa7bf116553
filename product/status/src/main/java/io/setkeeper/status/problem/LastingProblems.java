package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.Diagnostic;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The problems that are worth a text, each once. Most problems of a start are over within a second
 * or two. Used by one thread.
 */
public final class LastingProblems {
  /** How long a wait must last to be worth a line. */
  public static final Duration LASTING = Duration.ofSeconds(5);

  private final Map<String, Instant> since = new HashMap<>();
  private final Set<String> reported = new HashSet<>();

  /** Returns the lines that are due now, given all present problems. */
  public List<String> report(List<Diagnostic> problems, Instant now) {
    List<Diagnostic> texts = Problems.grouped(problems);
    since.keySet().retainAll(texts.stream().map(Diagnostic::cause).toList());
    return texts.stream()
        .filter(text -> !now.isBefore(began(text, now).plus(LASTING)))
        .filter(text -> reported.add(text.cause()))
        .flatMap(text -> text.lines().stream())
        .toList();
  }

  private Instant began(Diagnostic text, Instant now) {
    return since.computeIfAbsent(text.cause(), _ -> now);
  }
}
