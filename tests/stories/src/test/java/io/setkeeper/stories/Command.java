package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Need;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The setkeeper command as a process, with one state folder.
 *
 * @param variables environment variables of the process, such as the login for the mongods
 */
record Command(Path home, Path state, Map<String, String> variables) {
  /** The value of {@code --mongod} in the stories: the real mongod, or else the stand-in. */
  static final String MONGOD = Need.MONGOD.find().map(Path::toString).orElse("standin");

  private static final Path DIST = Path.of(System.getProperty("setkeeper.dist"));
  private static final long PATIENCE_SECONDS = 240;

  Command(Path home, Path state) {
    this(home, state, Map.of());
  }

  /** The result of a call. */
  record Result(int code, String said) {}

  /** The process's builder, with output and errors in one stream. */
  ProcessBuilder builder(String... args) {
    List<String> all = new ArrayList<>(List.of(args));
    all.addAll(List.of("--state", state.toString()));
    return asIs(all);
  }

  /** The same, without naming the state folder. */
  ProcessBuilder asIs(List<String> args) {
    try {
      String version = Files.readString(DIST.resolve("version")).strip();
      List<String> command = new ArrayList<>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.add("@" + DIST.resolve("jvm/cli"));
      Path cache = DIST.resolve("aot/cli.aot");
      if (Files.exists(cache)) {
        command.add("-XX:AOTCache=" + cache);
      }
      command.addAll(
          List.of("-jar", DIST.resolve("lib/setkeeper-cli-" + version + ".jar").toString()));
      command.addAll(args);
      ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
      builder.environment().put("HOME", home.toString());
      builder.environment().remove("XDG_STATE_HOME");
      builder.environment().remove("XDG_CACHE_HOME");
      builder.environment().putAll(variables);
      return builder;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs the command until it ends. */
  Result run(String... args) {
    return run(builder(args));
  }

  /** Runs the command until it ends, without naming the state folder. */
  Result runAsIs(String... args) {
    return run(asIs(List.of(args)));
  }

  /** Runs a process until it ends. */
  static Result run(ProcessBuilder builder) {
    try {
      Process process = builder.start();
      process.getOutputStream().close();
      String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)).isTrue();
      return new Result(process.exitValue(), said);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Runs the command, which has to succeed. */
  String ok(String... args) {
    Result result = run(args);
    assertThat(result.code()).as("%s said: %s", List.of(args), result.said()).isZero();
    return result.said().strip();
  }

  /**
   * Starts a sandbox and waits until its set is healthy. The set is the recipe's, unless files are
   * named.
   */
  String up(String... more) {
    List<String> words =
        new ArrayList<>(List.of("up", "--detach", "--mongod", MONGOD, "--timeout", "180"));
    words.addAll(List.of(more));
    return ok(words.toArray(String[]::new));
  }

  /** The status, healthy or not. */
  JsonNode status() {
    Result result = run("status", "-o", "json");
    assertThat(result.code()).as(result.said()).isIn(0, 1);
    return JsonMapper.shared().readTree(result.said());
  }

  /**
   * The first status that meets a condition. A single process watches the set, because one process
   * for each status would use most of a small machine.
   */
  JsonNode awaitStatus(Predicate<JsonNode> wanted) {
    AtomicReference<String> last = new AtomicReference<>("");
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    while (System.nanoTime() < deadline) {
      Optional<JsonNode> found = watch(wanted, last, deadline - System.nanoTime());
      if (found.isPresent()) {
        return found.get();
      }
    }
    throw new AssertionError("In vain; the last status: " + last.get());
  }

  private Optional<JsonNode> watch(
      Predicate<JsonNode> wanted, AtomicReference<String> last, long nanos) {
    try {
      Process process = builder("status", "--watch", "-o", "json").start();
      process.getOutputStream().close();
      CompletableFuture<Void> late =
          CompletableFuture.runAsync(
              process::destroyForcibly,
              CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS));
      try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
          last.set(line);
          // A line that is not a status says why there is none. The next process may be luckier.
          if (line.startsWith("{") && wanted.test(JsonMapper.shared().readTree(line))) {
            return Optional.of(JsonMapper.shared().readTree(line));
          }
        }
        return Optional.empty();
      } finally {
        late.cancel(true);
        process.destroyForcibly();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The first status of a healthy set that also meets a condition. */
  JsonNode awaitHealthy(Predicate<JsonNode> wanted) {
    return awaitStatus(status -> status.path("healthy").asBoolean() && wanted.test(status));
  }

  /** The process of a pod's container. */
  static long pid(JsonNode status, String pod, String container) {
    return process(status, pod, container)
        .orElseThrow(() -> new AssertionError(pod + "/" + container + " in " + status));
  }

  /** The process of a pod's container, if it runs. */
  static Optional<Long> process(JsonNode status, String pod, String container) {
    return StreamSupport.stream(status.path("processes").spliterator(), false)
        .filter(p -> p.path("pod").asString().equals(pod))
        .filter(p -> p.path("container").asString().equals(container))
        .findFirst()
        .map(p -> p.path("pid").asLong());
  }
}
