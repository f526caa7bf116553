package io.setkeeper.simulator.sharding;

import io.setkeeper.core.sharding.Balancer;
import io.setkeeper.core.sharding.Candidate;
import io.setkeeper.core.sharding.Catalog;
import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.ClusterPart;
import io.setkeeper.core.sharding.ClusterRequests;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.sharding.NameList;
import io.setkeeper.core.sharding.Shard;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.simulator.keeper.CoordinatorFlaw;
import io.setkeeper.simulator.sharding.ShardSet.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** What the API server, a router and a set answer now. A mutant's flaw changes the answers. */
record ClusterViews(ShardingRun run, CoordinatorFlaw flaw) {
  private static final String CONFIG = "config";
  private static final String DOMAIN = ".default.svc.cluster.local";

  ClusterLayout layout() {
    if (run.now() < run.faults.apiDownUntil) {
      return ClusterLayout.unreadable("shop", "the API server is down");
    }
    Optional<String> hold =
        Optional.of("upgrade").filter(_ -> run.owner.hold.isOn() && flaw != CoordinatorFlaw.HOLD);
    List<ClusterPart> parts = new ArrayList<>();
    parts.add(
        part(
            ClusterRole.CONFIG,
            CONFIG,
            0,
            run.owner.paused.isOn(),
            new ClusterRequests(false, false, false, false, hold)));
    if (run.now() >= run.faults.routersMissingUntil) {
      parts.add(part(ClusterRole.ROUTER, "router", 0, false, ClusterRequests.NONE));
    }
    for (ShardSet set : run.mongo.sets) {
      boolean missing = run.now() < set.missingUntil;
      if (!missing || flaw == CoordinatorFlaw.MISSING_STATEFUL_SET) {
        boolean drain = missing || set.drain.isOn();
        boolean direct = set.directClients && flaw != CoordinatorFlaw.DIRECT_CLIENTS;
        parts.add(
            part(
                ClusterRole.SHARD,
                set.name,
                set.version,
                set.paused.isOn(),
                new ClusterRequests(drain, drain, false, direct, Optional.empty())));
      }
    }
    return ClusterLayout.of("shop", parts);
  }

  Catalog catalog() {
    if (run.now() < run.faults.routersDownUntil) {
      return new Catalog.Unknown("no router answers");
    }
    ShardedMongo mongo = run.mongo;
    boolean allAnswer = mongo.listed().stream().allMatch(it -> run.now() >= it.downUntil);
    return new Catalog.Known(
        "id",
        hosts(CONFIG),
        mongo.features,
        mongo.listed().stream().map(it -> shard(it, allAnswer)).toList(),
        new Balancer(mongo.balancerOn || flaw == CoordinatorFlaw.BALANCER, false, Optional.empty()),
        Set.of(),
        mongo
            .move
            .filter(_ -> allAnswer && flaw != CoordinatorFlaw.MOVES)
            .map(ShardedMongo.Move::what)
            .stream()
            .toList(),
        Map.of());
  }

  Candidate candidate(ClusterPart part) {
    ShardSet set = run.mongo.set(part.name());
    if (run.now() < set.downUntil) {
      return new Candidate.Unknown("it has no primary");
    }
    if ((set.phase == Phase.DRAINING || set.phase == Phase.REMOVED)
        && flaw != CoordinatorFlaw.CHANGE_LOG) {
      return new Candidate.Removed(set.name);
    }
    HostPort second = part.hosts().getLast();
    List<Member> members =
        List.of(
            Member.voter(0, part.hosts().getFirst()),
            run.now() >= set.votesFrom || flaw == CoordinatorFlaw.VOTES
                ? Member.voter(1, second)
                : Member.newcomer(1, second));
    List<PeerView> peers =
        List.of(
            PeerView.of(0, MemberState.PRIMARY, true, OpTime.NONE),
            PeerView.of(1, MemberState.SECONDARY, true, OpTime.NONE));
    return new Candidate.New(
        new Mongod.InSet(
            0,
            MemberState.PRIMARY,
            true,
            1,
            ReplicaSetConfig.initial(set.name, members),
            true,
            peers,
            Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL,
            false),
        run.now() >= set.userFrom || flaw == CoordinatorFlaw.USER,
        List.of());
  }

  private Shard shard(ShardSet set, boolean allAnswer) {
    boolean draining = set.phase == Phase.DRAINING;
    return new Shard(
        set.name,
        set.name,
        hosts(set.name),
        draining,
        Set.of(),
        set.chunks,
        allAnswer ? OptionalLong.of(set.chunks) : OptionalLong.empty(),
        on(set, run.mongo.primaries),
        allAnswer && set.hasStray && flaw != CoordinatorFlaw.STRAYS
            ? NameList.of(List.of("stray"))
            : NameList.EMPTY,
        draining && allAnswer ? Optional.of(remaining(set)) : Optional.empty());
  }

  private Shard.Remaining remaining(ShardSet set) {
    boolean movable = run.mongo.features.isSince(8, 0) && flaw != CoordinatorFlaw.COLLECTIONS;
    return new Shard.Remaining(
        movable ? on(set, run.mongo.collections) : NameList.EMPTY, 0, NameList.EMPTY, false);
  }

  private static NameList on(ShardSet set, Map<String, ShardSet> places) {
    return NameList.of(places.keySet().stream().filter(it -> set.equals(places.get(it))).toList());
  }

  private static ClusterPart part(
      ClusterRole role, String name, int version, boolean paused, ClusterRequests orders) {
    List<HostPort> hosts = hosts(name);
    return new ClusterPart(
        role,
        new StatefulSetView.Known(
            "default", name, 2, 0, false, true, AnnotationSpec.NONE.withPaused(paused)),
        name,
        String.valueOf(version),
        orders,
        hosts,
        List.of(pod(0, hosts.getFirst()), pod(1, hosts.getLast())));
  }

  private static Pod pod(int ordinal, HostPort host) {
    String name = host.host().substring(0, host.host().indexOf('.'));
    return new Pod(
        name, ordinal, name, host, Optional.empty(), true, Optional.empty(), Optional.empty());
  }

  private static List<HostPort> hosts(String set) {
    return List.of(
        new HostPort(set + "-0." + set + DOMAIN, HostPort.DEFAULT_PORT),
        new HostPort(set + "-1." + set + DOMAIN, HostPort.DEFAULT_PORT));
  }
}
