package io.setkeeper.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * A call of {@code setkeeper} inside the test's JVM, which saves the seconds of a JVM's start. It
 * runs the jars that the build has made, in a class loader that shares no library with the test.
 */
final class EmbeddedCli {
  /** The commands that start programs, or that end with a signal. */
  private static final Set<String> COMMANDS_OF_A_PROCESS =
      Set.of("up", "serve", "at", "connect", "ui", "glusterfs", "simulate", "install", "uninstall");

  /** The variables that the JVM reads, or that the programs of a command inherit. */
  private static final Set<String> VARIABLES_OF_A_PROCESS =
      Set.of("PATH", "TZ", "JAVA_TOOL_OPTIONS", "SETKEEPER_TODAY");

  private final ProcessBuilder call;
  private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();

  EmbeddedCli(ProcessBuilder call) {
    this.call = call;
  }

  /** Whether the call needs nothing that only a process has. {@code --from} may start a sandbox. */
  static boolean canRun(ProcessBuilder call) {
    return call.directory() == null
        && call.redirectInput().equals(Redirect.PIPE)
        && VARIABLES_OF_A_PROCESS.stream()
            .allMatch(it -> Objects.equals(call.environment().get(it), System.getenv(it)))
        && CommandLog.arguments(call.command()).stream()
            .noneMatch(it -> COMMANDS_OF_A_PROCESS.contains(it) || it.matches("-|--from(=.*)?"));
  }

  /**
   * Runs the call until it ends.
   *
   * @throws AssertionError after the timeout
   */
  Run run(Duration timeout) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Thread thread = start(out, call.redirectErrorStream() ? out : err);
    if (!await(timeout)) {
      thread.interrupt();
      throw new AssertionError(
          "%s did not end within %s. Its output: %s%s"
              .formatted(call.command(), timeout, out, err));
    }
    return new Run(List.copyOf(call.command()), exitCode.join(), out.toString(), err.toString());
  }

  /**
   * Runs a watch until a line meets a condition, the time is up or the call ends. Returns its lines
   * on both streams up to there. The watch then finds its output closed, and stops.
   */
  List<String> watchUntil(Predicate<String> last, Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    List<String> seen = new ArrayList<>();
    try (Lines lines = new Lines()) {
      var _ = start(lines, lines);
      var _ = exitCode.whenComplete((_, _) -> lines.end());
      // The condition runs on this thread, because the call's has another context class loader.
      for (var line = lines.next(deadline); line.isPresent(); line = lines.next(deadline)) {
        seen.add(line.get());
        if (last.test(line.get())) {
          return seen;
        }
      }
      var _ = await(Duration.ZERO); // fails if the call has thrown an error
      return seen;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private Thread start(java.io.Writer out, java.io.Writer err) {
    String[] words = CommandLog.arguments(call.command()).toArray(String[]::new);
    Map<String, String> variables = Map.copyOf(call.environment());
    Runnable main =
        () -> {
          try {
            exitCode.complete(
                (Integer)
                    Program.RUN.invoke(
                        null,
                        words,
                        variables,
                        new PrintWriter(out, true),
                        new PrintWriter(err, true)));
          } catch (ReflectiveOperationException e) {
            exitCode.completeExceptionally(e);
          }
        };
    Thread thread = Thread.ofPlatform().name("setkeeper").daemon().unstarted(main);
    thread.setContextClassLoader(Program.RUN.getDeclaringClass().getClassLoader());
    thread.start();
    return thread;
  }

  private boolean await(Duration limit) {
    try {
      exitCode.get(limit.toNanos(), NANOSECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      throw new AssertionError(call.command() + " has failed", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** The output of a watch, which another thread reads line by line. */
  private static final class Lines extends java.io.Writer {
    private final BlockingQueue<Optional<String>> unread = new LinkedBlockingQueue<>();
    private final StringBuilder line = new StringBuilder();
    private volatile boolean isClosed;

    /** The next line; empty at the end of the output, or after the deadline. */
    Optional<String> next(long deadline) throws InterruptedException {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        return Optional.empty();
      }
      return Objects.requireNonNullElse(unread.poll(left, NANOSECONDS), Optional.empty());
    }

    void end() {
      unread.add(Optional.empty());
    }

    @Override
    public synchronized void write(char[] text, int offset, int length) {
      for (int i = offset; i < offset + length; i++) {
        if (text[i] == '\n') {
          unread.add(Optional.of(line.toString()));
          line.setLength(0);
        } else {
          line.append(text[i]);
        }
      }
    }

    @Override
    public void flush() throws IOException {
      if (isClosed) {
        throw new IOException("closed");
      }
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }

  /** The program, which the first call loads. */
  private static final class Program {
    static final Method RUN = load();

    private static Method load() {

      try {
        return new Loader(Cli.jar().toUri().toURL())
            .loadClass("io.setkeeper.cli.Main")
            .getMethod("run", String[].class, Map.class, PrintWriter.class, PrintWriter.class);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  /** Turns the logs off, as the options of the command's own JVM do. */
  static final class Loader extends URLClassLoader {
    static {
      // A connection's thread may fail after its command, where a process would have exited.
      // Awaitility would throw that in any test that is waiting. It tests this condition on the
      // failed thread, which has inherited the loader, so the tests' own threads still fail a wait.
      // A thread group would miss virtual threads.
      Awaitility.ignoreExceptionsByDefaultMatching(
          _ -> Thread.currentThread().getContextClassLoader() instanceof Loader);
    }

    Loader(URL jar) {
      super(new URL[] {jar}, ClassLoader.getPlatformClassLoader());
    }

    @Override
    public @Nullable InputStream getResourceAsStream(String name) {
      if (name.equals("simplelogger.properties")) {
        return new ByteArrayInputStream(
            "org.slf4j.simpleLogger.defaultLogLevel=off".getBytes(UTF_8));
      }
      return super.getResourceAsStream(name);
    }
  }
}
