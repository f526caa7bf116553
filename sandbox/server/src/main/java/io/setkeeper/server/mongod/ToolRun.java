package io.setkeeper.server.mongod;

import io.setkeeper.remote.Environment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The commands of one installation. They have a time limit together, and another thread can end
 * them.
 */
final class ToolRun {
  private static final Pattern ERROR = Pattern.compile("(?i)error|critical");
  private static final int LONGEST_QUOTE = 200;

  private final Environment environment;
  private final Path log;
  private final Timing timing;
  private final Consumer<Duration> progress;
  private final long start = System.nanoTime();
  private Optional<Process> current = Optional.empty();
  private boolean ended;

  /**
   * The times of a run.
   *
   * @param report the time between two reports of progress
   * @param limit the time after which the tool counts as hanging
   */
  record Timing(Duration report, Duration limit) {
    static final Timing USUAL = new Timing(Duration.ofSeconds(10), Duration.ofMinutes(10));
  }

  /**
   * Creates the run.
   *
   * @param log receives the output of the commands
   * @param progress receives the time that has passed
   */
  ToolRun(Environment environment, Path log, Timing timing, Consumer<Duration> progress) {
    this.environment = environment;
    this.log = log;
    this.timing = timing;
    this.progress = progress;
  }

  /**
   * Runs a command to its end.
   *
   * @throws IOException if it fails or hangs; the message says how
   */
  void run(List<String> command) throws IOException, InterruptedException {
    Process process = start(command);
    process.getOutputStream().close(); // a tool that asks a question fails, and does not wait
    while (!process.waitFor(timing.report())) {
      Duration passed = Duration.ofNanos(System.nanoTime() - start);
      if (passed.compareTo(timing.limit()) >= 0) {
        throw new IOException("not done after %d s".formatted(passed.toSeconds()));
      }
      progress.accept(passed);
    }
    if (process.exitValue() != 0) {
      throw new IOException("exit code %d: %s".formatted(process.exitValue(), complaint()));
    }
  }

  private synchronized Process start(List<String> command) throws IOException {
    if (ended) {
      throw new IOException("interrupted");
    }
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().clear();
    builder.environment().putAll(environment.variables());
    Process process = builder.start();
    current = Optional.of(process);
    return process;
  }

  /** The first line that reports an error, or else the last one. */
  private String complaint() throws IOException {
    List<String> lines =
        new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
            .replaceAll("\\e\\[[0-9;?]*[A-Za-z]", "")
            .lines()
            .map(line -> line.strip().replaceAll("\\s+", " "))
            .filter(line -> !line.isEmpty())
            .toList();
    String line =
        lines.stream()
            .filter(ERROR.asPredicate())
            .findFirst()
            .orElse(lines.isEmpty() ? "no output" : lines.getLast());
    return line.substring(0, Math.min(line.length(), LONGEST_QUOTE));
  }

  /** Ends the command and its children, so that nothing writes to their directory any more. */
  synchronized void end() {
    ended = true;
    current.filter(Process::isAlive).ifPresent(ToolRun::kill);
  }

  private static void kill(Process process) {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
    var _ = process.onExit().completeOnTimeout(process, 5, TimeUnit.SECONDS).join();
  }
}
