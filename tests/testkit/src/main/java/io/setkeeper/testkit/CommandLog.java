package io.setkeeper.testkit;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The calls of {@code setkeeper} that the tests have made with a real mongod, in the file that
 * {@value #VARIABLE} names. Without that variable, nothing is recorded. A line has the arguments of
 * one call, separated by tabs.
 *
 * <p>A call that {@link Cli} or {@link Shell} runs to its end is recorded only if it succeeds. One
 * from {@link Cli#builder} is recorded whatever its result, because the test may kill it.
 */
public final class CommandLog {
  public static final String VARIABLE = "SETKEEPER_COMMANDS";

  private CommandLog() {}

  /** The calls so far, of all test processes. */
  public static List<List<String>> read() throws IOException {
    Path file =
        file().orElseThrow(() -> new IllegalStateException(VARIABLE + " is not set: run .ci/run"));
    return Files.readAllLines(file).stream().map(line -> List.of(line.split("\t", -1))).toList();
  }

  /** Records a command line, which starts with the launcher or with {@code java}. */
  static void addCommand(List<String> command) {
    add(arguments(command));
  }

  /** The arguments in such a command line. */
  static List<String> arguments(List<String> command) {
    return command.stream()
        .dropWhile(word -> !word.matches("(.*/)?setkeeper(-cli-.*\\.jar)?"))
        .skip(1)
        .toList();
  }

  static void add(List<String> arguments) {
    Optional<Path> file = file();
    boolean usesStandIn =
        Cli.MONGOD.equals("standin") || arguments.stream().anyMatch(it -> it.endsWith("standin"));
    if (file.isEmpty() || usesStandIn) {
      return;
    }
    try {
      String line = String.join("\t", arguments).replace('\n', ' ') + "\n";
      Files.writeString(file.get(), line, CREATE, APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Optional<Path> file() {
    return Optional.ofNullable(System.getenv(VARIABLE)).map(Path::of);
  }
}
