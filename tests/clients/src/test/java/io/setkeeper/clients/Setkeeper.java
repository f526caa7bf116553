package io.setkeeper.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The launcher of this checkout with its own state folder and home directory, and clients that use
 * its cluster.
 */
record Setkeeper(Path folder) implements AutoCloseable {

  private static final Path CHECKOUT =
      Path.of(System.getProperty("setkeeper.checkout")).toAbsolutePath().normalize();
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final JsonMapper JSON = new JsonMapper();

  /** Creates new folders. Nothing is running yet. */
  static Setkeeper inANewFolder() {
    try {
      var folder = Files.createTempDirectory("setkeeper-clients-");
      Files.createDirectory(folder.resolve("home"));
      return new Setkeeper(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts the example's manifests and waits until the set is healthy. */
  static Setkeeper up() {
    var setkeeper = inANewFolder();
    try {
      setkeeper.run("up", "--detach").succeeded();
      return setkeeper;
    } catch (AssertionError | RuntimeException e) {
      try {
        setkeeper.close();
      } catch (AssertionError | RuntimeException alsoWrong) {
        e.addSuppressed(alsoWrong);
      }
      throw e;
    }
  }

  static Path checkout() {
    return CHECKOUT;
  }

  /** Runs {@code ./setkeeper VERB ARGUMENT... --state ...}. */
  Run run(String... verbAndArguments) {
    var command = new ArrayList<>(List.of("./setkeeper"));
    command.addAll(List.of(verbAndArguments));
    command.addAll(List.of("--state", folder.resolve("state").toString()));
    return Run.of(CHECKOUT, Map.of(), command);
  }

  /** Runs kubectl in the checkout with this sandbox's kubeconfig. */
  Run kubectl(String... arguments) {
    return client(commandOf("kubectl", arguments));
  }

  /**
   * Runs a client with a home directory in this sandbox's folder, so that it leaves no files
   * behind.
   */
  Run client(List<String> command) {
    return Run.of(CHECKOUT, environment(), command);
  }

  /** The variables to add to a client's environment. */
  Map<String, String> environment() {
    return Map.of(
        "HOME", folder.resolve("home").toString(),
        "KUBECONFIG", run("kubeconfig").succeeded().out().strip());
  }

  /** The connection string for clients outside the cluster. */
  String uri() {
    return run("uri").succeeded().out().strip();
  }

  JsonNode status() {
    return JSON.readTree(run("status", "-o", "json").out());
  }

  /**
   * Waits until the set is healthy and its status is as wanted. If that does not happen, the error
   * message contains the last status.
   */
  JsonNode awaitHealthy(String what, Predicate<JsonNode> wanted) {
    return await(what)
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(2)) // each status starts a JVM, which slows the set down
        .until(this::status, status -> status.path("healthy").asBoolean() && wanted.test(status));
  }

  /**
   * Stops the sandbox, deletes its volumes and removes the folder. Fails if the sandbox does not
   * stop.
   */
  @Override
  public void close() {
    var down = run("down", "--volumes");
    try (Stream<Path> left = Files.walk(folder)) {
      for (Path path : left.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    assertThat(down.exitCode()).as(down.toString()).isZero();
  }

  private static List<String> commandOf(String program, String... arguments) {
    return Stream.concat(Stream.of(program), Stream.of(arguments)).toList();
  }
}
