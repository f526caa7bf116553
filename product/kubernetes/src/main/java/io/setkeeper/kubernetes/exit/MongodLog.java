package io.setkeeper.kubernetes.exit;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The last lines of a mongod's log. The first of them may lack its beginning. */
record MongodLog(List<LogLine> lines) {
  /** The line that follows a refused option. */
  private static final Pattern HELP = Pattern.compile("try '.*--help' for more information");

  static MongodLog of(String text) {
    return new MongodLog(text.lines().filter(line -> !line.isBlank()).map(LogLine::of).toList());
  }

  /** What the latest line that matters and has this text means. */
  <T> Optional<T> find(Pattern text, Function<Found, T> meaning) {
    return lines.reversed().stream()
        .filter(LogLine::matters)
        .flatMap(line -> found(text, line).stream())
        .findFirst()
        .map(meaning);
  }

  private static Optional<Found> found(Pattern text, LogLine line) {
    Matcher match = text.matcher(line.whole());
    return match.find() ? Optional.of(new Found(line, match)) : Optional.empty();
  }

  /** A line in which a text was found. */
  record Found(LogLine line, Matcher match) {
    /** A part of that text; empty if the line does not have it. */
    String part(int group) {
      return Optional.ofNullable(match.group(group)).orElse("");
    }
  }

  /** Why mongod does not accept an option. */
  Optional<String> refusedOption() {
    for (int i = lines.size() - 1; i > 0; i--) {
      if (HELP.matcher(lines.get(i).whole()).find()) {
        return Optional.of(lines.get(i - 1).text());
      }
    }
    return Optional.empty();
  }

  /**
   * The last error, or else the last line that is not part of the log proper, such as a message of
   * the linker.
   */
  Optional<String> lastError() {
    return last(LogLine::isError).or(() -> last(LogLine::isPlain));
  }

  private Optional<String> last(Predicate<LogLine> wanted) {
    return lines.reversed().stream().filter(wanted).findFirst().map(LogLine::text);
  }
}
