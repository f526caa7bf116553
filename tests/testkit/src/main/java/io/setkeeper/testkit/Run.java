package io.setkeeper.testkit;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A program that has ended: its command line, its exit code and its output on both streams. */
public record Run(List<String> command, int exitCode, String out, String err) {
  /** The time for a program that may work on a whole replica set, on a busy machine. */
  public static final Duration LONG = Duration.ofMinutes(30);

  /** The time for a client or a script. */
  public static final Duration SHORT = Duration.ofMinutes(5);

  /**
   * Runs a program until it ends. Its standard input is empty, unless the builder names a file.
   *
   * @throws AssertionError if the program is not installed, or if it is killed after the timeout
   */
  public static Run of(ProcessBuilder builder, Duration timeout) {
    try (Background program = Background.start(builder)) {
      if (!program.endsWithin(timeout)) {
        throw new AssertionError(
            "%s did not end within %s. Its output: %s%s"
                .formatted(builder.command(), timeout, program.out(), program.err()));
      }
      return new Run(
          List.copyOf(builder.command()),
          program.process().exitValue(),
          program.out(),
          program.err());
    }
  }

  /** Runs a program, for at most {@link #LONG}. */
  public static Run of(ProcessBuilder builder) {
    return of(builder, LONG);
  }

  /** Runs a program in a directory, for at most {@link #SHORT}. */
  public static Run of(Path directory, Map<String, String> variables, List<String> command) {
    return of(builder(directory, variables, command), SHORT);
  }

  /** Returns the standard output of a program that must succeed. */
  public static String ok(List<String> command) {
    return of(new ProcessBuilder(command)).succeeded().out();
  }

  /** A builder for a program without input, with variables beside those of this process. */
  public static ProcessBuilder builder(
      Path directory, Map<String, String> variables, List<String> command) {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectInput(new File("/dev/null"));
    builder.environment().putAll(variables);
    return builder;
  }

  /** Returns this run after checking that its exit code is 0. */
  public Run succeeded() {
    if (exitCode != 0) {
      throw new AssertionError(toString());
    }
    return this;
  }

  /** The output on both streams, with the errors last. */
  public String all() {
    return out + err;
  }

  @Override
  public String toString() {
    return "%s: exit code %d%n%s".formatted(String.join(" ", command), exitCode, all());
  }
}
