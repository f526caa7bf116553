package io.setkeeper.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The command {@code setkeeper}, or another program with the same options in every call.
 *
 * @param program makes a builder for the command without arguments
 * @param place the options that follow the arguments of every call, such as {@code --state
 *     DIRECTORY}
 * @param timeout the longest time for a call
 * @param isEmbedded whether {@link #run} and {@link #awaitStatus} use the test's JVM for a call
 *     that needs no process
 */
public record Cli(
    Supplier<ProcessBuilder> program, List<String> place, Duration timeout, boolean isEmbedded) {
  /** The value of {@code --mongod} for a sandbox: the real mongod, or else the stand-in. */
  public static final String MONGOD = Need.MONGOD.find().map(Path::toString).orElse("standin");

  private static final Path DIST = Checkout.ROOT.resolve("cli/target/dist");

  private static final Duration LINE_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration STATUS_TIMEOUT = Duration.ofMinutes(4);
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  /** A program of which each call is a process. */
  public Cli(Supplier<ProcessBuilder> program, List<String> place, Duration timeout) {
    this(program, place, timeout, false);
  }

  /**
   * The command with the user's own home directory. Its processes start with {@code ./setkeeper}.
   */
  public static Cli launcher() {
    String script = Checkout.ROOT.resolve("setkeeper").toString();
    return new Cli(() -> withoutCluster(List.of(script)), List.of(), Run.LONG, true);
  }

  /**
   * The program that the build has made, without the launcher, for the sandbox in a state
   * directory. It has a home directory of its own, and prints its errors to its standard output.
   */
  public static Cli sandbox(Path home, Path state) {
    return new Cli(Cli::built, List.of("--state", state.toString()), Run.LONG, true)
        .changing(builder -> {
          builder.redirectErrorStream(true);
          builder.environment().put("HOME", home.toString());
          builder.environment().remove("XDG_STATE_HOME");
          builder.environment().remove("XDG_CACHE_HOME");
        });
  }

  private static ProcessBuilder built() {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("@" + DIST.resolve("jvm/cli"));
    Path cache = DIST.resolve("aot/cli.aot");
    if (Files.exists(cache)) {
      command.add("-XX:AOTCache=" + cache);
    }
    command.addAll(List.of("-jar", jar().toString()));
    return withoutCluster(command);
  }

  /** The jar of the built command, whose manifest names the libraries. */
  static Path jar() {
    try {
      String version = Files.readString(DIST.resolve("version")).strip();
      return DIST.resolve("lib/setkeeper-cli-" + version + ".jar");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Without a sandbox, a command that reads would take the developer's current context. */
  private static ProcessBuilder withoutCluster(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder
        .environment()
        .put("KUBECONFIG", Checkout.ROOT.resolve("target/no-kubeconfig").toString());
    return builder;
  }

  /** The same command with these options in place of {@link #place}. */
  public Cli at(String... options) {
    return new Cli(program, List.of(options), timeout, isEmbedded);
  }

  /** The same command for a test that is about its process, such as the limits of its JVM. */
  public Cli asProcess() {
    return new Cli(program, place, timeout);
  }

  /** The same command without {@link #place}. */
  public Cli bare() {
    return at();
  }

  /** The same command with additional environment variables. */
  public Cli with(Map<String, String> variables) {
    return changing(builder -> builder.environment().putAll(variables));
  }

  /** The same command with a file as its standard input. */
  public Cli reading(Path file) {
    return changing(builder -> builder.redirectInput(file.toFile()));
  }

  private Cli changing(Consumer<ProcessBuilder> change) {
    Supplier<ProcessBuilder> changed =
        () -> {
          ProcessBuilder builder = program.get();
          change.accept(builder);
          return builder;
        };
    return new Cli(changed, place, timeout, isEmbedded);
  }

  /** The state directory of the sandbox that {@link #place} names. */
  public Path state() {
    if (!place.contains("--state")) {
      throw new IllegalStateException(place + " names no sandbox");
    }
    return Path.of(place.get(place.indexOf("--state") + 1));
  }

  /** The kubeconfig of that sandbox. */
  public Path kubeconfig() {
    return state().resolve("kubeconfig");
  }

  /** A builder for a call, which the test starts and ends by itself. */
  public ProcessBuilder builder(List<String> words) {
    ProcessBuilder builder = call(words);
    CommandLog.addCommand(builder.command());
    return builder;
  }

  public ProcessBuilder builder(String... words) {
    return builder(List.of(words));
  }

  private ProcessBuilder call(List<String> words) {
    ProcessBuilder builder = program.get();
    List<String> command = new ArrayList<>(builder.command());
    command.addAll(words);
    // The words after -- belong to another program.
    command.addAll(words.contains("--") ? command.indexOf("--") : command.size(), place);
    return builder.command(command);
  }

  private boolean embeds(ProcessBuilder call) {
    return isEmbedded && EmbeddedCli.canRun(call);
  }

  /** Runs a call until it ends. */
  public Run run(List<String> words) {
    ProcessBuilder call = call(words);
    Run run = embeds(call) ? new EmbeddedCli(call).run(timeout) : Run.of(call, timeout);
    if (run.exitCode() == 0) {
      CommandLog.addCommand(run.command());
    }
    return run;
  }

  public Run run(String... words) {
    return run(List.of(words));
  }

  /** Returns the output of a call that must succeed, without the white space around it. */
  public String ok(String... words) {
    return run(words).succeeded().out().strip();
  }

  /** Starts a sandbox and waits until its set is healthy: the recipe's, unless files are named. */
  public String up(String... options) {
    List<String> words =
        new ArrayList<>(List.of("up", "--detach", "--mongod", MONGOD, "--timeout", "180"));
    words.addAll(List.of(options));
    return ok(words.toArray(String[]::new));
  }

  /** Returns the status of the set as JSON, healthy or not. */
  public String status() {
    Run status = run("status", "-o", "json");
    return (status.exitCode() == 1 ? status : status.succeeded()).out();
  }

  /**
   * Returns the first JSON status that meets a condition. A single call watches the set, because
   * one for each status would connect again each time.
   */
  public String awaitStatus(Predicate<String> wanted, String... options) {
    String[] watch =
        Stream.concat(Stream.of("status", "--watch", "-o", "json"), Stream.of(options))
            .toArray(String[]::new);
    // A line that is not a status says why there is none. Then the next call tries again.
    Predicate<String> isWanted = line -> line.startsWith("{") && wanted.test(line);
    String last = "";
    long deadline = System.nanoTime() + STATUS_TIMEOUT.toNanos();
    while (deadline - System.nanoTime() > 0) {
      Duration left = Duration.ofNanos(deadline - System.nanoTime());
      List<String> lines =
          embeds(call(List.of(watch)))
              ? new EmbeddedCli(builder(watch)).watchUntil(isWanted, left)
              : linesUntil(isWanted, left, watch);
      last = lines.isEmpty() ? last : lines.getLast();
      if (isWanted.test(last)) {
        return last;
      }
      LockSupport.parkNanos(RETRY_PAUSE.toNanos());
    }
    throw new AssertionError("No status met the condition. The last one: " + last);
  }

  /** Kills a call as soon as it prints a line with this text. Fails if no such line comes. */
  public void killAt(String text, String... words) {
    List<String> lines = linesUntil(line -> line.contains(text), LINE_TIMEOUT, words);
    if (lines.isEmpty() || !lines.getLast().contains(text)) {
      throw new AssertionError(
          "%s did not print '%s':%n%s".formatted(List.of(words), text, String.join("\n", lines)));
    }
  }

  /**
   * Runs a call until a line meets a condition, the time is up or the call ends. Then kills it, and
   * returns its lines on both streams up to there.
   */
  public List<String> linesUntil(Predicate<String> last, Duration limit, String... words) {
    try {
      Process process = builder(words).redirectErrorStream(true).start();
      CompletableFuture<Void> late =
          CompletableFuture.runAsync(
              () -> Background.kill(process),
              CompletableFuture.delayedExecutor(limit.toNanos(), NANOSECONDS));
      try (BufferedReader output = process.inputReader(UTF_8)) {
        process.getOutputStream().close();
        List<String> lines = new ArrayList<>();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
          lines.add(line);
          if (last.test(line)) {
            break;
          }
        }
        return lines;
      } finally {
        late.cancel(true);
        Background.kill(process);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
