package io.setkeeper.observe;

import io.setkeeper.core.sharding.Candidate;
import io.setkeeper.core.sharding.Catalog;
import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.ClusterPart;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.sharding.ClusterSnapshot;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.mongodb.ClusterMember;
import io.setkeeper.mongodb.Router;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The reader of a sharded cluster's snapshot, for the coordinator and for the command. It asks one
 * router, and only those sets that are no shards. It writes nothing.
 */
public final class ClusterSnapshotReader {
  private final PodTransport transport;
  private final Router.Detail detail;
  private volatile Optional<Route> route = Optional.empty();

  private record Route(ClusterPart part, Pod pod) {}

  public ClusterSnapshotReader(Router.Detail detail, PodTransport transport) {
    this.detail = detail;
    this.transport = transport;
  }

  /** Reads one snapshot. This takes seconds if a server does not answer. */
  public ClusterSnapshot read(ClusterLayout layout) {
    return ClusterSnapshot.read(layout, () -> catalog(layout), this::candidate);
  }

  /** Sends something to the router that has given the last catalog. */
  public <T> Optional<T> toRouter(Function<Router, Optional<T>> request) {
    return route.flatMap(it ->
        transport.send(it.part(), it.pod(), (mongods, at) -> request.apply(mongods.router(at))));
  }

  /** The last router comes first: it answers, and it never shows an older catalog than before. */
  private Catalog catalog(ClusterLayout layout) {
    String last = route.map(it -> it.pod().name()).orElse("");
    List<Route> routes =
        layout.parts(ClusterRole.ROUTER).stream()
            .flatMap(part -> running(part).stream().map(pod -> new Route(part, pod)))
            .sorted(Comparator.comparing(it -> !it.pod().name().equals(last)))
            .toList();
    String unreached = routes.isEmpty() ? "no router runs" : "no router can be reached";
    List<Catalog> failures =
        new ArrayList<>(List.of(new Catalog.Unknown(layout.unknown().orElse(unreached))));
    for (Route next : routes) {
      Optional<Catalog> answer =
          transport.send(
              next.part(),
              next.pod(),
              (mongods, at) -> {
                Catalog catalog = mongods.router(at).catalog(detail);
                if (catalog instanceof Catalog.Unknown(String why, var access)) {
                  failures.add(new Catalog.Unknown(next.pod().name() + ": " + why, access));
                  return Optional.empty();
                }
                return Optional.of(catalog);
              });
      if (answer.isPresent()) {
        route = Optional.of(next);
        return answer.get();
      }
    }
    return failures.getLast();
  }

  private Candidate candidate(ClusterPart part, Catalog.Known catalog) {
    List<Pod> pods = running(part);
    Map<String, Mongod> answers =
        ParallelProbes.ask(
            pods,
            pod ->
                transport
                    .send(part, pod, (mongods, at) -> Optional.of(mongods.ask(at)))
                    .orElseGet(ParallelProbes::withoutAddress));
    String why = pods.isEmpty() ? "none of its pods runs" : "it has no primary";
    for (Pod pod : pods) {
      if (answers.get(pod.name()) instanceof Mongod.InSet primary && primary.writable()) {
        return transport
            .send(part, pod, (mongods, at) -> mongods.inCluster(at).standing())
            .flatMap(standing -> ofPrimary(part, catalog, primary, standing))
            .orElseGet(
                () -> new Candidate.Unknown("it is not known whether it was a shard before"));
      }
      if (answers.get(pod.name()) instanceof Mongod.Unknown unknown) {
        why = "no primary answers; %s: %s".formatted(pod.name(), unknown.why());
      }
    }
    return new Candidate.Unknown(why);
  }

  private Optional<Candidate> ofPrimary(
      ClusterPart part,
      Catalog.Known catalog,
      Mongod.InSet primary,
      ClusterMember.Standing standing) {
    ReplicaSetConfig config = primary.config();
    Optional<Boolean> removed = Optional.of(false);
    if (standing.identity().isPresent()) {
      ClusterMember.Identity identity = standing.identity().get();
      if (!identity.clusterId().equals(catalog.clusterId())) {
        return Optional.of(new Candidate.Foreign(identity.clusterId()));
      }
      removed =
          config
              .replicaSetId()
              .flatMap(id -> toRouter(router -> router.hasRemoved(identity.shardName(), id)));
    }
    return removed.map(was ->
        was
            ? new Candidate.Removed(config.setName())
            : new Candidate.New(primary, standing.hasUser(), withoutRole(part, config)));
  }

  /** An arbiter lets nobody log in, and has no data. */
  private List<String> withoutRole(ClusterPart part, ReplicaSetConfig config) {
    return part.pods().stream()
        .filter(pod -> config.member(pod.host()).filter(it -> !it.arbiterOnly()).isPresent())
        .filter(pod ->
            !transport
                .send(part, pod, (mongods, at) -> mongods.inCluster(at).runsAsShard())
                .orElse(false))
        .map(Pod::name)
        .toList();
  }

  private static List<Pod> running(ClusterPart part) {
    return part.pods().stream().filter(pod -> pod.running() && !pod.terminating()).toList();
  }
}
