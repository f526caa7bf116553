package io.setkeeper.core.quorum;

import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A single point of failure: a node or a zone without which the set can't take majority writes. A
 * member whose node or zone is not known counts for none, so there may be more such points than are
 * named. A set with one voter has none: no placement could help it.
 *
 * @param name the node's or the zone's
 * @param pods those of the voters that are there; for a drain, only the healthy ones
 * @param voters the number of all voters
 * @param keepsPrimary whether the others still elect a primary, with the votes of arbiters. Then
 *     only majority writes stop.
 * @param fatal the least number of these pods whose loss stops the writes
 */
public record SinglePoint(
    Kind kind, String name, List<String> pods, int voters, boolean keepsPrimary, int fatal) {
  /** The members that the set misses most come first. */
  private static final Comparator<Member> BY_WEIGHT =
      Comparator.comparing(Member::arbiterOnly)
          .thenComparing(member -> member.delaySecs() > 0)
          .thenComparing(member -> member.priority() == 0);

  /** What would stop the writes. */
  public enum Kind {
    /** The loss of a node, even if all other members are healthy. */
    NODE,
    /** The loss of a zone, even if all other members are healthy. */
    ZONE,
    /** The drain of a node now, with the members that are down, unless a budget holds it back. */
    DRAIN;

    /** The name in metrics and in JSON. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** The name of a pod's node or zone; empty if it is not known. */
    public Optional<String> of(Pod pod) {
      return this == ZONE ? pod.zone() : pod.placement().node();
    }
  }

  public SinglePoint {
    pods = List.copyOf(pods);
  }

  /** The points as the snapshot's own mongod sees the set; none if it is in no set. */
  public static List<SinglePoint> of(Snapshot snapshot) {
    if (!(snapshot.ownMongod() instanceof Mongod.InSet in) || in.config().voters().size() < 2) {
      return List.of();
    }
    Votes healthy =
        new Votes(
            snapshot,
            in.config(),
            in.config().voters().stream()
                .filter(it -> Quorum.isHealthy(it, in) || Quorum.isRunningArbiter(it, in))
                .toList());
    return Stream.concat(of(snapshot, in.config()).stream(), healthy.points(Kind.DRAIN).stream())
        .toList();
  }

  /** The nodes and zones that a config depends on, even if all its members are healthy. */
  static List<SinglePoint> of(Snapshot snapshot, ReplicaSetConfig config) {
    List<SinglePoint> nodes = of(snapshot, config, Kind.NODE);
    // A zone whose voters are all on one node adds nothing to that node.
    Stream<SinglePoint> zones =
        of(snapshot, config, Kind.ZONE).stream()
            .filter(zone -> nodes.stream().noneMatch(node -> node.pods().equals(zone.pods())));
    return Stream.concat(nodes.stream(), zones).toList();
  }

  /** All such nodes, or all such zones. */
  public static List<SinglePoint> of(Snapshot snapshot, ReplicaSetConfig config, Kind kind) {
    return config.voters().size() < 2
        ? List.of()
        : new Votes(snapshot, config, config.voters()).points(kind);
  }

  /** The number of voters that may fail, whichever they are, before majority writes stop. */
  static int toleratedFailures(Snapshot snapshot, ReplicaSetConfig config) {
    Votes all = new Votes(snapshot, config, config.voters());
    return all.writesWithout(List.of()) ? all.fatal(config.voters()) - 1 : 0;
  }

  /**
   * How many more of these voters acknowledge a majority write than it needs. It needs a majority
   * of the votes, or all voters with data if they are fewer (manual: write concern, calculating
   * majority). A delayed voter acknowledges it too late.
   */
  static long spareAcknowledgements(ReplicaSetConfig config, List<Member> voters) {
    long withData = config.voters().stream().filter(it -> !it.arbiterOnly()).count();
    long current = voters.stream().filter(it -> !it.arbiterOnly() && it.delaySecs() == 0).count();
    return current - Math.min(config.majority(), withData);
  }

  /** The pods of the voters whose zones are not known. */
  public static List<String> withoutZone(Snapshot snapshot) {
    return snapshot.ownMongod() instanceof Mongod.InSet in
        ? withoutZone(snapshot, in.config())
        : List.of();
  }

  static List<String> withoutZone(Snapshot snapshot, ReplicaSetConfig config) {
    if (config.voters().size() < 2) {
      return List.of();
    }
    return config.voters().stream()
        .flatMap(voter -> MemberPods.of(snapshot, config, voter).stream())
        .filter(pod -> pod.placement().node().isPresent() && pod.zone().isEmpty())
        .map(Pod::name)
        .toList();
  }

  /** Those voters of a config that are counted on. */
  private record Votes(Snapshot snapshot, ReplicaSetConfig config, List<Member> present) {
    /** If the writes have stopped already, nothing can stop them. */
    List<SinglePoint> points(Kind kind) {
      Map<String, List<Member>> places = new TreeMap<>();
      for (Member voter : present) {
        pod(voter)
            .flatMap(kind::of)
            .ifPresent(name -> places.computeIfAbsent(name, _ -> new ArrayList<>()).add(voter));
      }
      return places.entrySet().stream()
          .filter(there -> writesWithout(List.of()) && !writesWithout(there.getValue()))
          .map(there -> point(kind, there.getKey(), there.getValue()))
          .toList();
    }

    private SinglePoint point(Kind kind, String name, List<Member> there) {
      List<String> pods = there.stream().flatMap(it -> pod(it).stream()).map(Pod::name).toList();
      return new SinglePoint(
          kind, name, pods, config.voters().size(), electsWithout(there), fatal(there));
    }

    /** The least number of these members whose loss stops the writes. Losing all of them must. */
    private int fatal(List<Member> there) {
      List<Member> worstFirst = there.stream().sorted(BY_WEIGHT).toList();
      int fatal = 1;
      while (writesWithout(worstFirst.subList(0, fatal))) {
        fatal++;
      }
      return fatal;
    }

    private boolean electsWithout(List<Member> lost) {
      return without(lost).count() >= config.majority()
          && without(lost).anyMatch(it -> it.priority() > 0);
    }

    private boolean writesWithout(List<Member> lost) {
      return electsWithout(lost) && spareAcknowledgements(config, without(lost).toList()) >= 0;
    }

    private Stream<Member> without(List<Member> lost) {
      return present.stream().filter(it -> !lost.contains(it));
    }

    private Optional<Pod> pod(Member member) {
      return MemberPods.of(snapshot, config, member);
    }
  }
}
