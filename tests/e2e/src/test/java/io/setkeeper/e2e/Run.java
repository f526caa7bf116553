package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The execution of programs that end by themselves. */
final class Run {
  private static final long LONGEST_MINUTES = 30;

  /** The result of a program. */
  record Result(int exitCode, String output, String errors) {}

  private Run() {}

  /** Returns the output of a program that must succeed. */
  static String ok(List<String> command) {
    return ok(Map.of(), command);
  }

  /**
   * Returns the output of a program that must succeed, run with additional environment variables.
   */
  static String ok(Map<String, String> environment, List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(environment);
    return ok(builder);
  }

  /** Returns the output of a process that must succeed. */
  static String ok(ProcessBuilder builder) {
    Result result = any(builder);
    assertThat(result.exitCode())
        .as("%s: %s%s", String.join(" ", builder.command()), result.output(), result.errors())
        .isZero();
    return result.output();
  }

  /** Runs a process. Its standard input is empty, unless the builder names a file. */
  static Result any(ProcessBuilder builder) {
    try {
      Path output = Files.createTempFile("setkeeper-e2e", ".out");
      Path errors = Files.createTempFile("setkeeper-e2e", ".err");
      try {
        Process process =
            builder.redirectOutput(output.toFile()).redirectError(errors.toFile()).start();
        process.getOutputStream().close();
        boolean ended = process.waitFor(LONGEST_MINUTES, TimeUnit.MINUTES);
        if (!ended) {
          process.destroyForcibly();
        }
        assertThat(ended).as("%s ended", String.join(" ", builder.command())).isTrue();
        return new Result(process.exitValue(), text(output), text(errors));
      } finally {
        Files.delete(output);
        Files.delete(errors);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private static String text(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.UTF_8);
  }
}
