package io.setkeeper.status;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.sharding.Catalog;
import io.setkeeper.core.sharding.ClusterDecision;
import io.setkeeper.core.sharding.ClusterReconciler;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.sharding.ClusterSnapshot;
import io.setkeeper.core.sharding.ShardState;
import io.setkeeper.core.state.Plural;
import io.setkeeper.observe.CoordinatorReport;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of a cluster's status that none of its sets shows: the routers, and the shards that they
 * know. Pure.
 *
 * @param podProblems those of the routers' pods
 * @param options the options that name the place and the namespace in a command
 * @param report replaces the catalog for a user who may not query a router
 * @param lastDecision the one that the coordinator has published; it may see other things than the
 *     caller
 */
public record Routing(
    ShardedCluster cluster,
    ClusterSnapshot snapshot,
    List<RouterStatus> routers,
    List<Diagnostic> podProblems,
    String options,
    Optional<CoordinatorReport> report,
    Optional<ClusterDecision> lastDecision) {
  public Routing {
    routers = List.copyOf(routers);
    podProblems = List.copyOf(podProblems);
  }

  /** Where the replica set of a StatefulSet stands. */
  ShardState state(String statefulSet) {
    return report.map(it -> it.state(statefulSet)).orElseGet(() -> snapshot.state(statefulSet));
  }

  /** The number of shards that the routers list; empty if that is unknown. */
  public Optional<Integer> listedShards() {
    return snapshot
        .known()
        .map(it -> it.shards().size())
        .or(() -> report.flatMap(CoordinatorReport::listed));
  }

  /** What the coordinator does now. */
  public ClusterDecision decision() {
    return report
        .map(CoordinatorReport::decision)
        .orElseGet(() -> ClusterReconciler.decide(snapshot));
  }

  public int wantedRouters() {
    return cluster.routers().stream().mapToInt(MongoSet::replicas).sum();
  }

  public long servingRouters() {
    return routers.stream().filter(RouterStatus::serves).count();
  }

  /** Whether a set counts for the cluster's health. One that is out of the cluster does not. */
  public boolean needs(String statefulSet) {
    ShardState state = state(statefulSet);
    return state != ShardState.REMOVED && state != ShardState.OUTSIDE;
  }

  /** The operation during which no shard is added or drained. */
  public Optional<String> hold() {
    return snapshot.layout().parts(ClusterRole.CONFIG).stream()
        .flatMap(it -> it.orders().hold().stream())
        .findFirst();
  }

  /** The state of the balancer in a few words. */
  public String balancer() {
    return snapshot
        .known()
        .map(Catalog.Known::balancer)
        .map(it -> it.on() ? it.window().map("on from "::concat).orElse("on") : "off")
        .orElse("not known");
  }

  /** The problems of the routers' pods, and then those of the cluster. */
  public List<Diagnostic> problems() {
    return Stream.concat(podProblems.stream(), new ClusterProblems(this).all()).toList();
  }

  /** Why routers or shards are not as wanted, in a few words each; none if they are. */
  public List<String> issues() {
    return Stream.concat(
            new ClusterProblems(this).all().map(it -> it.object() + ": " + it.cause()),
            routerIssues())
        .toList();
  }

  /** The first of its issues, without the name of the sharded cluster. */
  public Optional<String> obstacle() {
    return new ClusterProblems(this)
        .all()
        .map(it -> (it.object().equals(cluster.toString()) ? "" : it.object() + ": ") + it.cause())
        .findFirst()
        .or(() -> routerIssues().findFirst());
  }

  /** The routers that are missing, or do not serve. */
  public Stream<String> routerIssues() {
    return routerIssuesBeside(List.of());
  }

  /** The same without the routers that do not serve because of one of these problems. */
  Stream<String> routerIssuesBeside(List<Diagnostic> problems) {
    return Stream.concat(
        routers.stream()
            .filter(it ->
                (it.pod().isReady() && it.failure().isEmpty())
                    || !Symptoms.isExplained(it.pod().name(), List.of(it.pod()), problems))
            .flatMap(it -> it.issue().stream()),
        Stream.of(
                "%d of %s have a pod"
                    .formatted(routers.size(), Plural.of(wantedRouters(), "router")))
            .filter(_ -> routers.size() < wantedRouters()));
  }

  /** A call of a command for the cluster. */
  public String command(String subcommand) {
    return "setkeeper %s %s%s".formatted(subcommand, cluster, options);
  }

  /** A call of a command for one of its StatefulSets. */
  public String command(String subcommand, String statefulSet) {
    return "setkeeper %s statefulset/%s%s".formatted(subcommand, statefulSet, options);
  }
}
