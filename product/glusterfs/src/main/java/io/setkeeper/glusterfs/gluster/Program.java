package io.setkeeper.glusterfs.gluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** One run of a program, with its output. */
final class Program {
  /** The gluster command gives up after two minutes by itself. */
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private Program() {}

  /** What a program printed before it exited. */
  record Output(int code, String out, String err) {
    /** The text that says what went wrong. */
    String reason() {
      String text = (err.isBlank() ? out : err).strip().replaceAll("\\s*\n\\s*", " ");
      return text.isEmpty() ? "exit code " + code : text;
    }
  }

  /**
   * Runs a program to its end.
   *
   * @throws GlusterFailure if it is not installed, or does not end
   */
  static Output run(List<String> command) throws GlusterFailure, InterruptedException {
    Process process = start(command);
    CompletableFuture<String> out = read(process.getInputStream());
    CompletableFuture<String> err = read(process.getErrorStream());
    try {
      if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
        throw new GlusterFailure(
            "%s did not end within %d minutes".formatted(command, LIMIT.toMinutes()));
      }
      return new Output(process.exitValue(), out.join(), err.join());
    } finally {
      process.destroyForcibly();
    }
  }

  private static Process start(List<String> command) throws GlusterFailure {
    try {
      Process process = new ProcessBuilder(command).start();
      process.getOutputStream().close();
      return process;
    } catch (IOException e) {
      throw new GlusterFailure(
          "%s can't be run: install GlusterFS on this machine (Debian: glusterfs-server)"
              .formatted(command.getFirst()),
          e);
    }
  }

  private static CompletableFuture<String> read(InputStream stream) {
    return CompletableFuture.supplyAsync(
        () -> {
          try (stream) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        },
        Thread::startVirtualThread);
  }
}
