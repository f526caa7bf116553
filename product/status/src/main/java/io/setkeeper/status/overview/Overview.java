package io.setkeeper.status.overview;

import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.status.ClusterStatusReader;
import io.setkeeper.status.DeploymentStatus;
import io.setkeeper.status.Routing;
import io.setkeeper.status.SetReports;
import io.setkeeper.status.StatusReader;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The reader of all replica sets of a place. It reads several at once, and each has a time limit.
 * No set can keep another one from the list.
 *
 * @param given the user's credentials and TLS settings; a set gets only those that it needs
 * @param permissions the permissions to read a set, for the remedy if one is missing
 * @param limit how long one set may take
 */
public record Overview(
    Kube kube, RuntimeTarget runtime, MongodAccess given, String permissions, Duration limit) {
  /** Long enough for a member that does not answer, so that the others can report it. */
  public static final Duration LIMIT = Duration.ofSeconds(45);

  /** Each set opens a port-forward to each of its members. */
  static final int AT_ONCE = 16;

  /** All sets, also those of the sharded clusters, and these clusters. */
  public record Listing(List<SetSummary> sets, List<ClusterSummary> clusters) {
    /** A cluster answers for its sets, because a removed shard does not count. */
    public boolean healthy() {
      return Stream.concat(
              sets.stream().filter(it -> clusterOf(it).isEmpty()).map(SetSummary::health),
              clusters.stream().map(ClusterSummary::health))
          .allMatch(SetSummary.Health.HEALTHY::equals);
    }

    /** A line for each warning. A cluster answers for its sets. */
    public List<String> warnings(Instant now) {
      return Stream.concat(
              sets.stream()
                  .filter(it -> clusterOf(it).isEmpty())
                  .flatMap(it -> lines(it.set().namespace(), it.set().name(), it.state())),
              clusters.stream()
                  .flatMap(
                      it -> lines(it.cluster().namespace(), it.cluster().name(), it.status(now))))
          .toList();
    }

    private static Stream<String> lines(
        String namespace, String name, Optional<? extends DeploymentStatus> status) {
      return status.stream()
          .flatMap(it -> it.warnings().stream())
          .map(it -> "Warning: %s/%s: %s".formatted(namespace, name, it));
    }

    /** What lets the caller read those whose health is unknown. */
    public Stream<String> remedies() {
      return Stream.concat(
              sets.stream().map(SetSummary::remedy),
              clusters.stream().flatMap(it -> it.failure().stream()).map(CommandException::remedy))
          .filter(remedy -> !remedy.isEmpty())
          .distinct();
    }

    /** The lines of the remedies for unsafe versions. A cluster answers for its sets. */
    public Stream<String> versionRemedies() {
      return Stream.concat(
              sets.stream().filter(it -> clusterOf(it).isEmpty()).map(SetSummary::versionWarning),
              clusters.stream().map(ClusterSummary::versionWarning))
          .flatMap(Optional::stream)
          .flatMap(it -> it.remedy().lines());
    }

    /** The cluster that a set is a part of. */
    public Optional<ShardedCluster> clusterOf(SetSummary set) {
      return clusters.stream()
          .map(ClusterSummary::cluster)
          .filter(it -> it.has(set.set()))
          .findFirst();
    }
  }

  /** When the reports on the pods replace a query of the mongods. */
  public enum ReportUse {
    NEVER,
    /** Only if the user may not query them. */
    IF_NECESSARY,
    /** Also if they show a healthy set. Its credentials are then not checked. */
    IF_HEALTHY
  }

  /** An observer of the reading. */
  @FunctionalInterface
  public interface Progress {
    void read(int statefulSets, int of);
  }

  /**
   * Reads the sets and the sharded clusters, sorted by namespace and name.
   *
   * @throws ApiException if the StatefulSets of all namespaces can't be listed
   */
  public Listing read(ReportUse wanted, Progress progress) throws InterruptedException {
    ReportUse use = runtime.isLocal() ? ReportUse.NEVER : wanted;
    Kube cached = kube.caching();
    List<JsonNode> statefulSets = cached.list(Kind.STATEFUL_SET, "");
    List<SummaryReader> readers =
        statefulSets.stream()
            .sorted(Comparator.comparing(Json::namespace).thenComparing(Json::name))
            .map(statefulSet -> new SummaryReader(this, statefulSet, use, cached))
            .toList();
    List<SetSummary> sets =
        LimitedTasks.run(readers, AT_ONCE, limit, ended -> progress.read(ended, readers.size()))
            .stream()
            .flatMap(outcome -> outcome.task().summary(outcome.failure()).stream())
            .toList();
    List<RoutingTask> tasks =
        clusters(statefulSets).stream()
            .map(it -> new RoutingTask(this, it, () -> routing(it, use, cached)))
            .toList();
    return new Listing(
        sets,
        LimitedTasks.run(tasks, AT_ONCE, limit, _ -> {}).stream()
            .map(it -> it.task().summary(it.failure(), sets))
            .toList());
  }

  /**
   * Reads one set; empty if the StatefulSet is no replica set. A failure makes its health unknown.
   */
  public Optional<SetRow> row(JsonNode statefulSet, ReaderCache<StatusReader> connections) {
    SummaryReader reading = new SummaryReader(this, statefulSet, ReportUse.NEVER, kube);
    try {
      reading.readWith(connections);
      return reading.row(Optional.empty(), connections.credentials());
    } catch (RuntimeException e) {
      connections.close();
      return reading.row(Optional.of(e), connections.credentials());
    }
  }

  /** The sharded clusters that these StatefulSets form. */
  public List<ShardedCluster> clusters(List<JsonNode> statefulSets) {
    return ShardedCluster.among(statefulSets, it -> MongoSet.template(kube, it));
  }

  /** Opens a reader of a sharded cluster. */
  public ClusterStatusReader open(ShardedCluster cluster) {
    return new ClusterStatusReader(kube, runtime, cluster, this::access, InstantSource.system());
  }

  /** Reads a sharded cluster once, without its sets. */
  public Routing routing(ShardedCluster cluster) {
    try (ClusterStatusReader reader = open(cluster)) {
      return reader.routing();
    }
  }

  private Routing routing(ShardedCluster cluster, ReportUse use, Kube cached) {
    boolean isViewer =
        use != ReportUse.NEVER
            && cluster.sets().stream()
                .limit(1)
                .anyMatch(it -> reports(it, cached).areOnlySource(given));
    return isViewer
        ? ClusterStatusReader.ofReports(cached, runtime, cluster, InstantSource.system()).routing()
        : routing(cluster);
  }

  SetReports reports(MongoSet set, Kube cached) {
    return new SetReports(cached, runtime, set, InstantSource.system());
  }

  /** The credentials and TLS settings for a set. */
  public MongodAccess access(MongoSet set) {
    return access(set, MongoSet.template(kube, kube.find(set.ref()).orElseThrow(set::gone)));
  }

  /**
   * The sets of a cluster differ, and a mongod refuses authentication or TLS that it does not have.
   */
  MongodAccess access(MongoSet set, PodTemplate template) {
    MongodAccess found = runtime.access(set, this::given);
    var mongod = template.server().orElseThrow();
    boolean isShown = mongod.gaps().isEmpty();
    return new MongodAccess(
        found.credentials().filter(_ -> !isShown || mongod.requiresAuth()),
        found.tls().filter(_ -> !isShown || mongod.tlsMode() != TlsMode.DISABLED),
        found.keyFile().filter(_ -> mongod.requiresAuth()));
  }

  /** The reason why a reading has ended early. */
  CommandException explained(Throwable failure, String remedy) {
    return switch (failure) {
      case CommandException refusal -> refusal;
      case ApiException refusal -> runtime.refusal(refusal, permissions);
      case TimeoutException _ ->
          new CommandException("no answer within %d s".formatted(limit.toSeconds()), remedy);
      default -> new CommandException(failure.toString(), remedy);
    };
  }

  /** The reading of one sharded cluster of an {@link Overview}. */
  private static final class RoutingTask implements Runnable {
    private final Overview all;
    private final ShardedCluster cluster;
    private final Supplier<Routing> read;
    private volatile Optional<Routing> routing = Optional.empty();

    RoutingTask(Overview all, ShardedCluster cluster, Supplier<Routing> read) {
      this.read = read;
      this.all = all;
      this.cluster = cluster;
    }

    @Override
    public void run() {
      routing = Optional.of(read.get());
    }

    ClusterSummary summary(Optional<Throwable> failure, List<SetSummary> sets) {
      String alone =
          "Check this sharded cluster separately: setkeeper status "
              + cluster
              + all.runtime().options(cluster.namespace());
      return new ClusterSummary(
          cluster, routing, failure.map(it -> all.explained(it, alone)), sets);
    }
  }
}
