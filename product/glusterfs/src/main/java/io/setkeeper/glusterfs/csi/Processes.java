package io.setkeeper.glusterfs.csi;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs programs as processes, with a time limit and a fixed environment.
 *
 * @param limit a program that takes longer is killed, with the processes that it has started
 */
record Processes(Duration limit) implements CommandRunner {
  private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /** How long output may arrive after the program has ended. */
  private static final Duration REST = Duration.ofSeconds(1);

  @Override
  public Result run(List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().put("PATH", PATH);
    Process process = builder.start();
    process.getOutputStream().close();
    StringWriter output = new StringWriter();
    // A daemon that the program leaves behind may keep the pipe open, so its end is not awaited.
    Thread reader = Thread.ofVirtual().start(() -> copy(process, output));
    try {
      if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        throw new IOException(
            "%s did not end within %d s".formatted(command.getFirst(), limit.toSeconds()));
      }
      var _ = reader.join(REST);
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while %s ran".formatted(command.getFirst()));
    }
    return new Result(process.exitValue(), output.toString().strip());
  }

  private static void copy(Process process, StringWriter output) {
    try (Reader reader = process.inputReader(StandardCharsets.UTF_8)) {
      reader.transferTo(output);
    } catch (IOException e) {
      output.append("(its output can't be read: ").append(e.getMessage()).append(')');
    }
  }
}
