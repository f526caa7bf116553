package io.setkeeper.server.up;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.server.SandboxTarget;
import io.setkeeper.status.ClusterStatus;
import io.setkeeper.status.ClusterStatusReader;
import io.setkeeper.status.problem.LastingProblems;
import io.setkeeper.status.view.Changes;
import io.setkeeper.status.view.ClusterTable;
import io.setkeeper.status.view.HealthDeadline;
import io.setkeeper.system.ShutdownSignal;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What {@code up} waits for and shows once the sets of a sharded cluster are healthy. Used by one
 * thread.
 */
final class UpCluster implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(150);
  private static final Duration PAUSE_WHEN_UP = Duration.ofSeconds(1);

  private final SandboxTarget runtime;
  private final ShardedCluster cluster;
  private final ClusterStatusReader reader;
  private final PrintWriter out;
  private final LastingProblems problems = new LastingProblems();
  private List<String> shown = List.of();

  UpCluster(Kube kube, SandboxTarget runtime, ShardedCluster cluster, PrintWriter out) {
    this.runtime = runtime;
    this.cluster = cluster;
    this.out = out;
    this.reader = ClusterStatusReader.open(new MongoDeployment.Sharded(kube, runtime, cluster));
  }

  /**
   * Waits until all routers answer, and all shards are added.
   *
   * @return the connection string; empty if the cluster is not meant to be complete
   * @throws CommandException if it can't become healthy, or if it is not healthy in time
   */
  Optional<String> untilHealthy(Duration timeout) throws InterruptedException {
    for (ClusterRole role : ClusterRole.values()) {
      if (cluster.parts(role).stream().allMatch(part -> part.set().replicas() == 0)) {
        out.printf(
            "%s serves no clients, because it has no %s%n",
            cluster,
            switch (role) {
              case CONFIG -> "config server";
              case SHARD -> "shard";
              case ROUTER -> "router";
            });
        return Optional.empty();
      }
    }
    HealthDeadline deadline = new HealthDeadline(cluster + " is not healthy", timeout);
    Instant quietUntil = Instant.now().plus(LastingProblems.LASTING);
    while (true) {
      ClusterStatus now = reader.read();
      show(
          now,
          Stream.concat(
                  routers(now),
                  now.healthy() || Instant.now().isAfter(quietUntil) ? health(now) : Stream.empty())
              .toList());
      if (now.healthy()) {
        return runtime.connection(now.cluster());
      }
      deadline.check(
          now.problems(),
          now.obstacle(),
          "See why: setkeeper explain %s%s; or wait longer: --timeout TIME"
              .formatted(cluster, runtime.options(cluster.namespace())));
      Thread.sleep(PAUSE);
    }
  }

  /** Shows each change until the process ends. */
  void stay() throws InterruptedException {
    shown = facts(reader.read());
    while (true) {
      Thread.sleep(PAUSE_WHEN_UP);
      ClusterStatus now = reader.read();
      show(now, facts(now));
    }
  }

  /** Prints the facts that are new, unless the process is ending and the state is only that. */
  private void show(ClusterStatus now, List<String> facts) {
    if (!ShutdownSignal.received()) {
      facts.stream().filter(fact -> !shown.contains(fact)).forEach(out::println);
      problems.report(now.problems(), Instant.now()).forEach(out::println);
      out.flush();
      shown = facts;
    }
  }

  private List<String> facts(ClusterStatus now) {
    Stream<String> primaries =
        now.sets().stream()
            .flatMap(it ->
                it
                    .status()
                    .primary()
                    .map(pod -> it.set().setName() + ": " + pod + " is primary")
                    .stream());
    return Stream.of(primaries, routers(now), health(now)).flatMap(lines -> lines).toList();
  }

  private static Stream<String> routers(ClusterStatus now) {
    return now.routers().stream().map(it -> it.pod()).filter(PodInfo::isReady).map(Changes::line);
  }

  private Stream<String> health(ClusterStatus now) {
    if (!now.healthy()) {
      return Stream.of(now.obstacle());
    }
    return Stream.concat(
        Stream.of(ClusterTable.healthy(now)), runtime.connection(now.cluster()).stream());
  }

  @Override
  public void close() {
    reader.close();
  }
}
