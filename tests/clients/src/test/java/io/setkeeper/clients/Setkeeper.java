package io.setkeeper.clients;

import static org.awaitility.Awaitility.await;

import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.TempFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final JsonMapper JSON = new JsonMapper();

  /** Creates new folders. Nothing is running yet. */
  static Setkeeper inANewFolder() {
    try {
      Path folder = TempFolder.create("setkeeper-clients-").path();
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
    return Checkout.ROOT;
  }

  /** Runs {@code ./setkeeper VERB ARGUMENT... --state ...}. */
  Run run(String... verbAndArguments) {
    return cli().run(verbAndArguments);
  }

  Cli cli() {
    return new Cli(
        () -> Run.builder(Checkout.ROOT, Map.of(), List.of("./setkeeper")),
        List.of("--state", folder.resolve("state").toString()),
        Run.SHORT);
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
    return Run.of(Checkout.ROOT, environment(), command);
  }

  /** The variables to add to a client's environment. */
  Map<String, String> environment() {
    return Map.of(
        "HOME", folder.resolve("home").toString(),
        "KUBECONFIG", cli().kubeconfig().toString());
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
    try (var _ = new TempFolder(folder)) {
      run("down", "--volumes").succeeded();
    }
  }

  private static List<String> commandOf(String program, String... arguments) {
    return Stream.concat(Stream.of(program), Stream.of(arguments)).toList();
  }
}
