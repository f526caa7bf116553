package io.setkeeper.e2e;

import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.TempDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * What a test on {@code e2e/cluster} leaves in {@code tests/e2e/target/histories/}: its journal,
 * the logs of all containers, and after a failure the set's objects.
 *
 * <p>The kubelet deletes a log with its pod. So each log gets a second name while its pod runs.
 */
final class Evidence implements AutoCloseable {
  private final TestSet set;
  private final Journal journal;
  private final Path state;
  private final Path links;
  private final ScheduledExecutorService linking = Executors.newSingleThreadScheduledExecutor();

  Evidence(TestSet set, String name) throws IOException {
    this.set = set;
    Path directory = Checkout.ROOT.resolve("tests/e2e/target/histories").resolve(name);
    if (Files.exists(directory)) {
      new TempDirectory(directory).close();
    }
    journal = new Journal(Files.createDirectories(directory), directory.resolve("journal.log"));
    state = Objects.requireNonNull(set.target().kubeconfig().getParent());
    links = Files.createTempDirectory(state, "logs-");
    var _ = linking.scheduleWithFixedDelay(this::linkLogs, 0, 2, TimeUnit.SECONDS);
  }

  Journal journal() {
    return journal;
  }

  /**
   * Runs a test, and saves the objects if it fails.
   *
   * @param how begins the message of a failure
   */
  void collectFor(String how, Scenario test) {
    try {
      test.run();
    } catch (Exception | AssertionError e) {
      journal.note("Failed: " + e);
      saveState("end");
      throw new AssertionError(
          "Failed %s. %s has the evidence: %s".formatted(how, journal.directory(), e), e);
    }
  }

  /** Saves the objects, without the Secrets, and what the CLI says about them. */
  void saveState(String name) {
    String kinds = "statefulsets,pods,persistentvolumeclaims,configmaps,leases";
    List<Run> runs =
        List.of(
            set.clusterCli().run("status"),
            set.clusterCli().run("explain"),
            set.clusterCli().run("history"),
            set.kubectl().run("get", "events", "--sort-by=.lastTimestamp"),
            set.kubectl().run("get", kinds, "-o", "yaml"));
    try {
      Files.write(
          journal.directory().resolve(name + ".txt"), runs.stream().map(Run::toString).toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void saveLogs() {
    try (Stream<Path> all = Files.list(links)) {
      Path logs = Files.createDirectories(journal.directory().resolve("logs"));
      for (Path log : all.toList()) {
        Files.copy(log, logs.resolve(log.getFileName()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The namespace of a restore begins with the name of the set. */
  private void linkLogs() {
    Stream.concat(Stream.of(state.resolve("var")), children(state.resolve("var/lib/workers")))
        .flatMap(node -> children(node.resolve("log/pods")))
        .filter(pod ->
            pod.getFileName()
                .toString()
                .matches("(%s_|%s-).*".formatted(set.namespace(), set.name())))
        .flatMap(Evidence::children)
        .flatMap(Evidence::children)
        .filter(log -> log.toString().endsWith(".log"))
        .forEach(this::link);
  }

  /** The kubelet's path is NAMESPACE_POD_UID/CONTAINER/RESTARTS.log, also after a rotation. */
  private void link(Path log) {
    String name = log.subpath(log.getNameCount() - 3, log.getNameCount()).toString();
    try {
      Path link =
          links.resolve(
              name.replace('/', '_')
                  .replace(".log", "_%s.log".formatted(Files.getAttribute(log, "unix:ino"))));
      if (!Files.exists(link)) {
        Files.createLink(link, log);
      }
    } catch (IOException isGone) {
      // Its pod has ended within seconds.
    }
  }

  private static Stream<Path> children(Path directory) {
    String[] names = directory.toFile().list();
    return names == null ? Stream.empty() : Stream.of(names).map(directory::resolve);
  }

  @Override
  public void close() {
    linking.close();
    try (TempDirectory _ = new TempDirectory(links)) {
      saveLogs();
    }
  }
}
