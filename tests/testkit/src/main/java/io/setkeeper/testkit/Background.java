package io.setkeeper.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A program that runs beside a test. It writes to temporary files, so it never waits for a reader.
 */
public final class Background implements AutoCloseable {
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(30);

  private final Process process;
  private final TempDirectory files;

  private Background(Process process, TempDirectory files) {
    this.process = process;
    this.files = files;
  }

  /** Starts a program. If the builder redirects its errors, {@link #err} stays empty. */
  public static Background start(ProcessBuilder builder) {
    TempDirectory files = TempDirectory.create("program-");
    try {
      builder.redirectOutput(Files.createFile(files.path().resolve("out")).toFile());
      Path err = Files.createFile(files.path().resolve("err"));
      if (builder.redirectError().equals(Redirect.PIPE)) {
        builder.redirectError(err.toFile());
      }
      return new Background(builder.start(), files);
    } catch (IOException e) {
      files.close();
      throw new AssertionError(
          "Can't run %s. .ci/tools installs the programs that the tests use."
              .formatted(builder.command().getFirst()),
          e);
    }
  }

  /** Kills a process and its descendants, if it still runs. */
  public static void kill(Process process) {
    if (process.isAlive()) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      // Unlike the process itself, its handle leaves the streams open for their readers.
      process.toHandle().destroyForcibly();
    }
  }

  public Process process() {
    return process;
  }

  /** The standard output so far. */
  public String out() {
    return read("out");
  }

  /** The standard error so far. */
  public String err() {
    return read("err");
  }

  private String read(String name) {
    try {
      return new String(Files.readAllBytes(files.path().resolve(name)), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Closes the program's standard input, and returns whether the program ends in time. */
  public boolean endsWithin(Duration timeout) {
    try {
      process.getOutputStream().close();
      return process.waitFor(timeout);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Kills the program if it still runs, and deletes its output. */
  @Override
  public void close() {
    try (files) {
      kill(process);
      if (!endsWithin(KILL_TIMEOUT)) {
        throw new AssertionError(process + " was killed, but it still runs");
      }
    }
  }
}
