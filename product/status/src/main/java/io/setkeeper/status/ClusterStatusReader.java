package io.setkeeper.status;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.sharding.Catalog;
import io.setkeeper.core.sharding.ClusterDecision;
import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.sharding.ClusterSnapshot;
import io.setkeeper.core.sharding.RouterPools;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.kubernetes.ClusterLayouts;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.Router;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.observe.ClusterSnapshotReader;
import io.setkeeper.observe.CoordinatorReport;
import io.setkeeper.observe.MemberReport;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.status.backup.SetBackups;
import io.setkeeper.status.diagnosis.DiagnosisReader;
import io.setkeeper.status.diagnosis.Target;
import io.setkeeper.status.problem.ProblemReader;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.status.problem.SetObjects;
import io.setkeeper.status.problem.StalledRouters;
import io.setkeeper.status.vitals.SetVitals;
import io.setkeeper.system.Parallel;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * The reader of a sharded cluster from outside its pods. Each call lists its StatefulSets again.
 * Used by one thread.
 */
public final class ClusterStatusReader implements DeploymentReader {
  private final Kube kube;
  private final RuntimeTarget runtime;
  private final InstantSource clock;
  private final ClusterConnections connections;
  private final ClusterSnapshotReader snapshots;
  private final ProblemReader problems;
  private final DiagnosisReader diagnosis;
  private final boolean isReported;
  private boolean isFirstRead = true;

  /**
   * Opens a reader. It sends no request yet.
   *
   * @param access the credentials and TLS settings for a set. The routers get those of the config
   *     servers.
   */
  public ClusterStatusReader(
      Kube kube,
      RuntimeTarget runtime,
      ShardedCluster cluster,
      Function<MongoSet, MongodAccess> access,
      InstantSource clock) {
    this(kube, runtime, cluster, access, clock, false);
  }

  private ClusterStatusReader(
      Kube kube,
      RuntimeTarget runtime,
      ShardedCluster cluster,
      Function<MongoSet, MongodAccess> access,
      InstantSource clock,
      boolean isReported) {
    this.isReported = isReported;
    this.kube = kube;
    this.runtime = runtime;
    this.clock = clock;
    this.connections =
        new ClusterConnections(
            kube,
            runtime,
            cluster,
            access,
            set ->
                isReported
                    ? new SetReports(kube, runtime, set, clock).published()
                    : Access.using(
                        () -> new StatusReader(kube, runtime, set, access.apply(set), clock)));
    this.snapshots = new ClusterSnapshotReader(Router.Detail.FULL, connections);
    this.diagnosis = new DiagnosisReader(kube, runtime, cluster.namespace());
    this.problems = new ProblemReader(kube, runtime, cluster.namespace());
  }

  /** Opens a reader with the credentials and TLS settings of this process's environment. */
  public static ClusterStatusReader open(MongoDeployment.Sharded it) {
    return new ClusterStatusReader(
        it.kube(),
        it.runtime(),
        it.cluster(),
        set -> it.open(set).access(),
        InstantSource.system());
  }

  /** A reader for one reading of the reports on the pods. It connects to no server. */
  public static ClusterStatusReader ofReports(
      Kube kube, RuntimeTarget runtime, ShardedCluster cluster, InstantSource clock) {
    return new ClusterStatusReader(kube, runtime, cluster, _ -> MongodAccess.OPEN, clock, true);
  }

  @Override
  public ClusterStatus read() {
    ShardedCluster cluster = connections.refresh();
    List<JsonNode> pods = kube.list(Kind.POD, cluster.namespace());
    return Parallel.both(
        () -> routing(cluster, pods),
        () -> sets(cluster),
        (routing, sets) ->
            new ClusterStatus(
                clock.instant(),
                routing,
                sets,
                SetBackups.ofCluster(cluster, pods),
                runtime.connection(cluster),
                List.of()));
  }

  @Override
  public ClusterStatus diagnose() {
    ClusterStatus status = read();
    List<Target> targets = new ArrayList<>();
    status.sets().forEach(it -> targets.addAll(reader(it.set()).targets()));
    for (RouterStatus router : status.routers()) {
      Optional<Mongod.Unknown> failure =
          router.pod().isReady()
              ? router.failure()
              : Optional.of(new Mongod.Unknown("its pod is not ready", false));
      if (router.version().isPresent() || failure.isPresent()) {
        routerPod(status.snapshot().layout(), router.pod().name())
            .ifPresent(pod -> targets.add(new Target(pod, failure, false, connections::toRouter)));
      }
    }
    List<MongoSet> parts = status.cluster().parts().stream().map(ShardedCluster.Part::set).toList();
    List<Diagnostic> found = new ArrayList<>(diagnosis.read(parts, targets, status.at()));
    stalledRouters(status).ifPresent(found::add);
    status.config().ifPresent(it -> found.addAll(reader(it.set()).lostUsers()));
    return status.with(Parallel.map(status.sets(), it -> diagnosed(it, found)), found);
  }

  private ClusterSet diagnosed(ClusterSet part, List<Diagnostic> found) {
    SetVitals vitals = reader(part.set()).vitals(diagnosis.certificate());
    return new ClusterSet(
        part.set(),
        part.role(),
        part.state().with(vitals).with(part.status().doubtingUsers(found)));
  }

  private Optional<Diagnostic> stalledRouters(ClusterStatus status) {
    ClusterLayout layout = status.snapshot().layout();
    Map<String, RouterPools> answers =
        Parallel.map(
                status.routers().stream().filter(it -> it.isQueried() && it.serves()).toList(),
                router ->
                    send(layout, router.pod().name(), (mongods, at) -> mongods.router(at).pools())
                        .map(pools -> Map.entry(router.pod().name(), pools)))
            .stream()
            .flatMap(Optional::stream)
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    RemedyCommands commands = new RemedyCommands(runtime, status.cluster().namespace());
    return StalledRouters.problem(status.cluster().toString(), layout, answers, commands);
  }

  private List<ClusterSet> sets(ShardedCluster cluster) {
    return Parallel.map(
        cluster.parts().stream().filter(it -> it.role() != ClusterRole.ROUTER).toList(),
        part -> new ClusterSet(part.set(), part.role(), reader(part.set()).read()));
  }

  /** Reads the cluster without the status of its sets. */
  public Routing routing() {
    ShardedCluster cluster = connections.refresh();
    return routing(cluster, kube.list(Kind.POD, cluster.namespace()));
  }

  private Routing routing(ShardedCluster cluster, List<JsonNode> pods) {
    ClusterLayout layout = layout(cluster);
    if (isReported) {
      CoordinatorReport report =
          cluster
              .config()
              .map(it -> new SetReports(kube, runtime, it, clock).coordinator())
              .orElse(CoordinatorReport.MISSING);
      return routing(
          cluster,
          new ClusterSnapshot(layout, new Catalog.Unknown("no router was queried"), Map.of()),
          routerPods(cluster, pods).stream().map(RouterStatus::unqueried).toList(),
          Optional.of(report),
          pods);
    }
    List<RouterStatus> probed = Parallel.map(routerPods(cluster, pods), pod -> router(layout, pod));
    isFirstRead = false;
    ClusterSnapshot snapshot = snapshots.read(layout);
    // Up to MongoDB 8.0, a router reports its version even to a client that it has rejected.
    boolean isRejected =
        snapshot.catalog() instanceof Catalog.Unknown unknown
            && unknown.access().kind().isPresent();
    List<RouterStatus> routers =
        isRejected ? Parallel.map(probed, it -> withFailure(layout, it)) : probed;
    return routing(cluster, snapshot, routers, Optional.empty(), pods);
  }

  private Routing routing(
      ShardedCluster cluster,
      ClusterSnapshot snapshot,
      List<RouterStatus> routers,
      Optional<CoordinatorReport> report,
      List<JsonNode> pods) {
    List<Diagnostic> found =
        cluster.routers().stream()
            .filter(set ->
                routers.stream().filter(it -> it.serves() && set.owns(it.pod().name())).count()
                    < set.replicas())
            .flatMap(set -> SetObjects.read(kube, set.namespace(), set.name()).stream())
            .flatMap(set -> problems.of(set, clock.instant()).stream())
            .toList();
    return new Routing(
        cluster,
        snapshot,
        routers,
        found,
        runtime.options(cluster.namespace()),
        report,
        cluster.config().flatMap(it -> lastDecision(it, pods)));
  }

  private Optional<ClusterDecision> lastDecision(MongoSet config, List<JsonNode> pods) {
    List<JsonNode> own = pods.stream().filter(it -> config.owns(Json.name(it))).toList();
    return ReportedMembers.onPods(own, clock.instant()).values().stream()
        .filter(ReportedMembers::isPrimary)
        .max(Comparator.comparing(MemberReport::at))
        .flatMap(MemberReport::coordinator)
        .map(CoordinatorReport::decision);
  }

  /** The first read also opens the connection, which takes long far away or on a busy machine. */
  private RouterStatus router(ClusterLayout layout, PodInfo pod) {
    RouterStatus router = new RouterStatus(pod, version(layout, pod), Optional.empty());
    if (router.serves()) {
      return router;
    }
    RouterStatus silent = withFailure(layout, router);
    return isFirstRead && silent.failure().isEmpty()
        ? new RouterStatus(pod, version(layout, pod), Optional.empty())
        : silent;
  }

  private Optional<String> version(ClusterLayout layout, PodInfo pod) {
    return pod.isReady() ? send(layout, pod.name(), Mongods::version) : Optional.empty();
  }

  private RouterStatus withFailure(ClusterLayout layout, RouterStatus router) {
    PodInfo pod = router.pod();
    return pod.isReady() && router.failure().isEmpty()
        ? new RouterStatus(
            pod, router.version(), send(layout, pod.name(), ClusterStatusReader::accessFailure))
        : router;
  }

  private static Optional<Mongod.Unknown> accessFailure(Mongods servers, HostPort address) {
    return servers.ask(address) instanceof Mongod.Unknown it && it.access().kind().isPresent()
        ? Optional.of(it)
        : Optional.empty();
  }

  /** Reads only what the coordinator reads. */
  public ClusterSnapshot snapshot() {
    return snapshots.read(layout(connections.refresh()));
  }

  /** The reader of one set. It is closed with this one. */
  public StatusReader reader(MongoSet set) {
    return connections.reader(set);
  }

  /**
   * Sends something to the ready routers in turn, until there is an answer.
   *
   * @param request returns empty if there was no answer
   */
  public <T> Optional<T> send(BiFunction<Mongods, HostPort, Optional<T>> request) {
    ShardedCluster cluster = connections.refresh();
    ClusterLayout layout = layout(cluster);
    return routerPods(cluster, kube.list(Kind.POD, cluster.namespace())).stream()
        .filter(PodInfo::isReady)
        .flatMap(pod -> send(layout, pod.name(), request).stream())
        .findFirst();
  }

  /** Sends something to the router in one pod. */
  public <T> Optional<T> send(
      String routerPod, BiFunction<Mongods, HostPort, Optional<T>> request) {
    return send(layout(connections.refresh()), routerPod, request);
  }

  private <T> Optional<T> send(
      ClusterLayout layout, String routerPod, BiFunction<Mongods, HostPort, Optional<T>> request) {
    return routerPod(layout, routerPod).flatMap(pod -> connections.toRouter(pod, request));
  }

  private static Optional<Pod> routerPod(ClusterLayout layout, String routerPod) {
    return layout.parts(ClusterRole.ROUTER).stream()
        .flatMap(part -> part.pods().stream())
        .filter(pod -> pod.name().equals(routerPod))
        .findFirst();
  }

  private ClusterLayout layout(ShardedCluster cluster) {
    return ClusterLayouts.read(kube.client(), cluster.namespace(), cluster.name());
  }

  private static List<PodInfo> routerPods(ShardedCluster cluster, List<JsonNode> pods) {
    return pods.stream()
        .filter(pod -> cluster.routers().stream().anyMatch(set -> set.owns(Json.name(pod))))
        .map(PodInfo::of)
        .sorted(PodInfo.BY_ORDINAL)
        .toList();
  }

  @Override
  public void close() {
    connections.close();
  }
}
