package io.setkeeper.status.problem;

import io.setkeeper.kubernetes.exit.LogLine;
import java.util.List;
import java.util.Optional;

/**
 * The lines of a log that say why a program has ended: its last errors, or else its last lines. A
 * mongod writes dozens of lines between its error and its end. Pure.
 */
final class LastLines {
  private static final int LINES = 3;
  private static final int LONGEST = 400;

  private LastLines() {}

  static List<String> of(String log) {
    List<String> all = log.lines().filter(line -> !line.isBlank()).toList();
    List<String> errors = all.stream().flatMap(line -> error(line).stream()).distinct().toList();
    List<String> relevant = errors.isEmpty() ? all : errors;
    return relevant.subList(Math.max(0, relevant.size() - LINES), relevant.size()).stream()
        .map(LastLines::cut)
        .toList();
  }

  /** The error in a line of mongod's log or of the sidecar's. */
  private static Optional<String> error(String line) {
    if (line.contains("Z ERROR ") || line.contains("\"level\":\"ERROR\"")) {
      return Optional.of(line);
    }
    LogLine entry = LogLine.of(line);
    return entry.isError() ? Optional.of(entry.text()) : Optional.empty();
  }

  private static String cut(String line) {
    return line.length() <= LONGEST ? line : line.substring(0, LONGEST) + "…";
  }
}
