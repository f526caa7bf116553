package io.setkeeper.repository;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A failure of a restore for which the CLI has a remedy. The backup process logs it in the line
 * before its message, and so it becomes part of the container's termination message. The message is
 * the last line.
 */
public record RestoreFailure(Code code, List<String> facts) {
  /** The start of the line. The code and its facts follow, separated by tabs. */
  public static final String PREFIX = "Failure code: ";

  /** The kinds of failures. Their names and facts must not change. */
  public enum Code {
    OTHER_DATA(0),
    SHARDED_DATA(0),
    /** Its fact is the cause. */
    UNSAFE_TIME(1),
    /** Its facts are the problem and the user's choices. */
    AMBIGUOUS_LATEST(2),
    /** Its fact is the MongoDB version that can open the base backup. */
    OTHER_VERSION(1),
    /** Its facts are the cause and the latest time of the second repository. */
    SECOND_BEHIND(2);

    private final int facts;

    Code(int facts) {
      this.facts = facts;
    }

    public BackupFailure failure(String message, String... values) {
      return new BackupFailure(message, new RestoreFailure(this, List.of(values)));
    }
  }

  /** The failure of an exception or of one of its causes. */
  public static Optional<RestoreFailure> of(Throwable thrown) {
    return thrown instanceof BackupFailure failure && failure.restore != null
        ? Optional.of(failure.restore)
        : Optional.ofNullable(thrown.getCause()).flatMap(RestoreFailure::of);
  }

  /** Parses the end of a log; empty if it has no code, or an unknown one. */
  public static Optional<RestoreFailure> parse(String log) {
    List<String> lines = log.strip().lines().toList();
    List<String> fields =
        List.of((lines.size() < 2 ? "" : lines.get(lines.size() - 2)).split("\t", -1));
    return Stream.of(Code.values())
        .filter(it -> fields.getFirst().equals(PREFIX + it) && fields.size() > it.facts)
        .findFirst()
        .map(it -> new RestoreFailure(it, fields.subList(1, it.facts + 1)));
  }

  /** The last lines that the process logs for an exception. */
  public static String report(BackupFailure thrown) {
    return of(thrown).map(RestoreFailure::line).orElse("") + thrown.getMessage();
  }

  private String line() {
    return facts.stream()
        .map(it -> "\t" + it.replaceAll("\\s", " "))
        .collect(Collectors.joining("", PREFIX + code, "\n"));
  }
}
