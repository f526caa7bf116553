package io.setkeeper.repository.restic;

import io.setkeeper.repository.BackupFailure;
import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * One process of restic. Its output is read while it runs, and it is ended if it makes no progress.
 */
final class ResticRun {
  private static final Duration CHECK = Duration.ofMillis(500);

  /** The time in which restic can remove its lock after a signal. */
  private static final Duration GRACE = Duration.ofSeconds(3);

  private final Process process;
  private final Activity activity;
  private Consumer<String> errorReader = _ -> {};
  private int acceptedCode;

  /**
   * The end of a run.
   *
   * @param output present if restic has succeeded
   * @param errors the last lines of the standard error
   */
  record Result<T>(int exitCode, Optional<T> output, String errors) {}

  ResticRun(ProcessBuilder command, Activity activity) {
    this.activity = activity;
    try {
      process = command.start();
      process.getOutputStream().close();
    } catch (IOException e) {
      throw new BackupFailure("restic can't be run: " + e.getMessage(), e);
    }
  }

  /** Takes another exit code for a success, too. */
  ResticRun accepting(int code) {
    acceptedCode = code;
    return this;
  }

  /** Waits for the end, with the last lines of the output as the result. */
  Result<String> text() throws InterruptedException {
    return await(() -> Lines.last(process.getInputStream(), activity::printed));
  }

  /** The same, while a reader sees every line of the standard error. */
  Result<String> text(Consumer<String> errors) throws InterruptedException {
    errorReader = errors;
    return text();
  }

  /** Waits for the end, while a reader takes the output. */
  <T> Result<T> stream(Output<T> reader) throws InterruptedException {
    return await(() -> {
      T value = reader.read(new Watched());
      process.getInputStream().transferTo(OutputStream.nullOutputStream());
      return value;
    });
  }

  private <T> Result<T> await(Callable<T> reader) throws InterruptedException {
    FutureTask<T> output = start(reader);
    FutureTask<String> errors = start(() -> Lines.last(process.getErrorStream(), this::complained));
    boolean isAbandoned = false;
    try {
      while (!process.waitFor(CHECK)) {
        if (output.state() == FutureTask.State.FAILED) {
          // If restic has failed first, its reason is the better one.
          isAbandoned = !process.waitFor(GRACE);
          break;
        } else if (activity.isStuck(process.pid()) && process.isAlive()) {
          return new Result<>(-1, Optional.empty(), activity.whyStuck());
        }
      }
      return isAbandoned || process.exitValue() == 0 || process.exitValue() == acceptedCode
          ? new Result<>(0, Optional.of(output.get()), errors.get())
          : new Result<>(process.exitValue(), Optional.empty(), errors.get());
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException ofReader
          ? ofReader
          : new BackupFailure("the output of restic can't be read: " + e.getCause(), e);
    } finally {
      end();
      output.cancel(true);
    }
  }

  private boolean complained(String line) {
    activity.complained(line);
    errorReader.accept(line);
    return true;
  }

  private static <T> FutureTask<T> start(Callable<T> reader) {
    FutureTask<T> task = new FutureTask<>(reader);
    // A read from a pipe would block the carrier of a virtual thread.
    Thread.ofPlatform().daemon().name("restic").start(task);
    return task;
  }

  /** The handle leaves the pipes open: restic would die of a closed one before it has unlocked. */
  private void end() throws InterruptedException {
    try {
      if (process.isAlive() && (interrupt() || process.toHandle().destroy())) {
        var _ = process.waitFor(GRACE);
      }
    } finally {
      if (process.isAlive()) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
      }
    }
  }

  /**
   * Sends SIGINT, which Java can't. After SIGTERM, restic 0.14 leaves its lock behind. The image of
   * mongod has bash for its probe.
   */
  private boolean interrupt() throws InterruptedException {
    try {
      return new ProcessBuilder("bash", "-c", "kill -INT " + process.pid()).start().waitFor() == 0;
    } catch (IOException noShell) {
      return false;
    }
  }

  /** The standard output, of which each byte is progress. A reader can't close it. */
  private final class Watched extends FilterInputStream {
    Watched() {
      super(process.getInputStream());
    }

    @Override
    public int read() throws IOException {
      activity.advance();
      return super.read();
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      activity.advance();
      return super.read(into, offset, length);
    }

    @Override
    public void close() {}
  }

  /** The last lines of a stream, in bounded memory. */
  private static final class Lines {
    private static final int LONGEST = 8 * 1024;
    private static final int MOST = 128 * 1024;

    private final Deque<String> lines = new ArrayDeque<>();
    private int size;

    /**
     * Reads a stream to its end, and returns its last lines. A long line is cut.
     *
     * @param isKept sees each line as soon as it is complete
     */
    static String last(InputStream stream, Predicate<String> isKept) throws IOException {
      BufferedReader in = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8));
      Lines last = new Lines();
      StringBuilder line = new StringBuilder();
      for (int next = in.read(); next >= 0 || !line.isEmpty(); next = in.read()) {
        if (next < 0 || next == '\n') {
          String text = line.toString();
          if (isKept.test(text)) {
            last.add(text + "\n");
          }
          line.setLength(0);
        } else if (line.length() < LONGEST) {
          line.append((char) next);
        }
      }
      return String.join("", last.lines);
    }

    private void add(String line) {
      lines.addLast(line);
      size += line.length();
      while (size > MOST) {
        size -= lines.removeFirst().length();
      }
    }
  }
}
