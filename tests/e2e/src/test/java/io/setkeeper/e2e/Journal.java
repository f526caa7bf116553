package io.setkeeper.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;

/**
 * The progress of a long test, from which a later run can continue.
 *
 * @param directory has a file with the result of each finished piece of work
 * @param log a file to follow while the test runs
 */
record Journal(Path directory, Path log) {
  /** Does some work, unless this run or an earlier one has finished it. Returns its result. */
  String once(String name, Callable<String> work) throws Exception {
    if (isDone(name)) {
      note("Already done: " + name);
    } else {
      String result = work.call();
      Files.writeString(Files.createDirectories(directory).resolve(name), result);
    }
    return result(name);
  }

  boolean isDone(String name) {
    return Files.exists(directory.resolve(name));
  }

  /** The result of finished work. */
  String result(String name) throws IOException {
    return Files.readString(directory.resolve(name));
  }

  /** Prints a line, and logs it with the time. */
  void note(String line) {
    System.out.println(line);
    try {
      Files.writeString(
          log,
          "%s %s%n".formatted(Instant.now().truncatedTo(ChronoUnit.SECONDS), line),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Logs shell commands, and returns a script that runs them and copies both streams to the log.
   */
  String logged(String prompt, String commands) {
    note(prompt + "$ " + commands);
    return "{ {\n%1$s\n} 2>&1 >&4 | tee -a '%2$s' >&2; } 4>&1 | tee -a '%2$s'"
        .formatted(commands, log);
  }
}
