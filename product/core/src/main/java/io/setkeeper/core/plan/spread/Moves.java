package io.setkeeper.core.plan.spread;

import io.setkeeper.core.quorum.FaultTolerance;
import io.setkeeper.core.quorum.MemberPods;
import io.setkeeper.core.quorum.SinglePoint;
import io.setkeeper.core.quorum.SinglePoint.Kind;
import io.setkeeper.core.reconcile.DesiredMembers;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Placement;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The search for the moves that help a set.
 *
 * <p>A move helps if it lowers the number of votes that must still leave the single points of
 * failure among the nodes or among the zones. No move raises it for the nodes, so a series of moves
 * ends. A pod leaves a crowded node for any zone, because its own zone is such a point too. No set
 * survives the loss of each of two places, so a pod is moved only if there will be three. If a
 * moved member is at such a point again, the move has failed or something undoes it, and that point
 * is left to a person.
 *
 * @param snapshot as the primary's sidecar would take it, with the zones that are known
 * @param moved the pods that were moved recently
 */
public record Moves(Snapshot snapshot, Set<String> moved) {
  private static final int FEWEST_PLACES = 3;

  /** A move to another zone is also one to another node. */
  private static final List<Kind> KINDS = List.of(Kind.ZONE, Kind.NODE);

  /** The moves in the order in which to try them. */
  public List<Move> all() {
    if (!(snapshot.ownMongod() instanceof Mongod.InSet own)
        || !(snapshot.statefulSet() instanceof StatefulSetView.Known set)
        || !FaultTolerance.of(snapshot, own.config()).needsSpreading()) {
      return List.of();
    }
    List<Move> votes = new ArrayList<>();
    List<Move> pods = new ArrayList<>();
    for (Kind kind : KINDS) {
      List<Pod> candidates = candidates(own, kind);
      candidates.stream()
          .filter(pod -> canPassVote(pod, kind, set, own))
          .findFirst()
          .map(it -> new Move(Move.Way.VOTE, kind, it.ordinal(), it.name(), it.uid(), Map.of(), 0))
          .ifPresent(votes::add);
      pods.addAll(ofPod(candidates, kind, own.config()));
    }
    return Stream.concat(votes.stream(), pods.stream()).toList();
  }

  /** The primary and the members that should become it come last. */
  private List<Pod> candidates(Mongod.InSet own, Kind kind) {
    ReplicaSetConfig config = own.config();
    List<String> crowded =
        SinglePoint.of(snapshot, config, kind).stream()
            .filter(point -> Collections.disjoint(point.pods(), moved))
            .flatMap(point -> point.pods().stream())
            .toList();
    return config.voters().reversed().stream()
        .filter(it -> !it.arbiterOnly())
        .sorted(
            Comparator.comparing((Member it) -> it.id() == own.selfId())
                .thenComparingDouble(Member::priority))
        .flatMap(it -> MemberPods.of(snapshot, config, it).stream())
        .filter(pod -> crowded.contains(pod.name()))
        .toList();
  }

  /** Asks the sidecars' rules who has the votes after this member has been without its own. */
  private boolean canPassVote(Pod pod, Kind kind, StatefulSetView.Known set, Mongod.InSet own) {
    ReplicaSetConfig before = own.config();
    ReplicaSetConfig during =
        DesiredMembers.config(snapshot, set.withoutVoteOf(pod.ordinal()), own);
    ReplicaSetConfig after = DesiredMembers.config(snapshot, set, own.withConfig(during));
    return !pod.name().equals(snapshot.self())
        && FaultTolerance.of(snapshot, after).failures()
            >= FaultTolerance.of(snapshot, before).failures()
        && excess(snapshot, after, kind) < excess(snapshot, before, kind)
        && KINDS.stream()
            .allMatch(it -> excess(snapshot, after, it) <= excess(snapshot, before, it));
  }

  private List<Move> ofPod(List<Pod> candidates, Kind kind, ReplicaSetConfig config) {
    ToIntFunction<Pod> excessWithout =
        it -> excess(placed(it, Placement.UNKNOWN, Optional.empty()), config, kind);
    Optional<Pod> best =
        candidates.stream()
            .filter(it -> excessWithout.applyAsInt(it) < excess(snapshot, config, kind))
            .min(Comparator.comparingInt(excessWithout));
    if (best.isEmpty()) {
      return List.of();
    }
    Pod pod = best.get();
    List<Pod> voters =
        config.voters().stream()
            .flatMap(it -> MemberPods.of(snapshot, config, it).stream())
            .filter(it -> kind.of(it).isPresent() && it.placement().node().isPresent())
            .toList();
    int unknown = config.voters().size() - voters.size();
    int places = unknown + (int) voters.stream().map(kind::of).distinct().count();
    Map<String, String> avoided = new HashMap<>();
    for (Pod other : voters) {
      if (places < FEWEST_PLACES || isCrowdedBeside(pod, other, config, kind)) {
        avoided.putIfAbsent(kind.of(other).orElseThrow(), other.placement().node().orElseThrow());
      }
    }
    int needed = Math.max(1, FEWEST_PLACES - places);
    // Replace refuses a set with an arbiter.
    boolean mayReplace = config.members().stream().noneMatch(Member::arbiterOnly);
    return (mayReplace ? Stream.of(Move.Way.POD, Move.Way.VOLUME) : Stream.of(Move.Way.POD))
        .map(way -> new Move(way, kind, pod.ordinal(), pod.name(), pod.uid(), avoided, needed))
        .toList();
  }

  private boolean isCrowdedBeside(Pod pod, Pod other, ReplicaSetConfig config, Kind kind) {
    return SinglePoint.of(placed(pod, other.placement(), other.zone()), config, kind).stream()
        .anyMatch(point -> point.pods().contains(pod.name()));
  }

  private Snapshot placed(Pod pod, Placement placement, Optional<String> zone) {
    return snapshot.withPods(
        snapshot.pods().stream()
            .map(it -> it.equals(pod) ? it.withPlacement(placement).withZone(zone) : it)
            .toList());
  }

  /** The number of votes that must leave the single points of one kind. */
  private static int excess(Snapshot placed, ReplicaSetConfig config, Kind kind) {
    return SinglePoint.of(placed, config, kind).stream()
        .mapToInt(point -> point.pods().size() - point.fatal() + 1)
        .sum();
  }
}
