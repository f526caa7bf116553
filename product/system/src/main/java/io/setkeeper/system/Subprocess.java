package io.setkeeper.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.zeroturnaround.exec.MessageLoggers;
import org.zeroturnaround.exec.ProcessExecutor;
import org.zeroturnaround.exec.StartedProcess;

/**
 * One run of a program to its end, with an empty standard input. No log and no exception gets its
 * arguments or its environment, which may hold secrets.
 */
public final class Subprocess {
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
  private final ProcessExecutor executor;
  private Duration timeout = Poll.FOREVER;

  /**
   * The result of a program.
   *
   * @param output both streams, unless {@link #separateErrors} was called
   */
  public record Result(int exitCode, String output, String errors) {}

  /** The failure of a program that has not ended in time. */
  public static final class TimedOut extends IOException {
    private static final long serialVersionUID = 1;

    private TimedOut(String program, Duration timeout) {
      super("%s did not finish within %d s".formatted(program, timeout.toSeconds()));
    }
  }

  /** Prepares a run. No shell reads the command. */
  public Subprocess(List<String> command) {
    executor =
        new ProcessExecutor(command).setMessageLogger(MessageLoggers.NOP).redirectOutput(output);
  }

  /** Sets the working directory. */
  public Subprocess in(Path directory) {
    executor.directory(directory.toFile());
    return this;
  }

  /** Replaces the whole environment. */
  public Subprocess environment(Map<String, String> variables) {
    System.getenv().keySet().forEach(name -> executor.environment(name, null));
    executor.environment(variables);
    return this;
  }

  /** Keeps the standard error apart from the output. */
  public Subprocess separateErrors() {
    executor.redirectError(errors);
    return this;
  }

  /** Writes the output to a stream instead of the result. */
  public Subprocess outputTo(OutputStream out) {
    executor.redirectOutput(out);
    return this;
  }

  /** Kills the program after this time, with the processes that it has started. */
  public Subprocess timeout(Duration limit) {
    timeout = limit;
    return this;
  }

  /** Reads for only a second after the program's end, because its daemon may keep the pipe open. */
  public Subprocess mayLeaveDaemon() {
    executor.closeTimeout(1, TimeUnit.SECONDS);
    return this;
  }

  /**
   * Runs the program. Any exit code is a result.
   *
   * @throws IOException if it can't be started, or is {@link TimedOut}
   */
  public Result run() throws IOException, InterruptedException {
    // Not execute(): it ignores an interruption while it reads the last output, and returns a part.
    StartedProcess started = start();
    Process process = started.getProcess();
    try {
      if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        throw new TimedOut(executor.getCommand().getFirst(), timeout);
      }
      int exitCode = started.getFuture().get().getExitValue();
      return new Result(exitCode, output.toString(UTF_8), errors.toString(UTF_8));
    } catch (InterruptedException e) {
      process.destroyForcibly();
      throw e;
    } catch (ExecutionException e) {
      throw new IOException("its output can't be read: " + e.getMessage(), e);
    }
  }

  private StartedProcess start() throws IOException {
    try {
      return executor.start();
    } catch (IOException e) {
      // The library's own message lists the arguments and the environment.
      throw e.getCause() instanceof IOException cause ? cause : e;
    }
  }
}
