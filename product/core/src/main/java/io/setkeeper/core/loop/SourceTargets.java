package io.setkeeper.core.loop;

import io.setkeeper.core.join.Situation;
import io.setkeeper.core.join.SourceMembers;
import io.setkeeper.core.join.SourcePrimary;
import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The members of a migration's source that a sidecar must ask. An answer may name another member as
 * primary, so they are asked in rounds.
 */
public final class SourceTargets {

  private SourceTargets() {}

  /** The addresses for the next round; empty if the snapshot has all answers that are needed. */
  public static List<HostPort> next(Snapshot snapshot) {
    if (snapshot.join().isEmpty()) {
      return unasked(snapshot, standbyBeforeRaise(snapshot));
    }
    if (snapshot.selfPod().isEmpty()
        || !(snapshot.statefulSet() instanceof StatefulSetView.Known set)) {
      return List.of();
    }
    Join join = snapshot.join().orElseThrow();
    List<HostPort> voters = unasked(snapshot, voters(snapshot, join));
    if (!voters.isEmpty() || SourcePrimary.of(snapshot).isPresent() || !mayHavePrimary(snapshot)) {
      return voters;
    }
    List<HostPort> named =
        unasked(
            snapshot,
            Stream.concat(
                    Stream.of(snapshot.ownMongod()),
                    SourceMembers.answers(snapshot).map(Map.Entry::getValue))
                .flatMap(it -> SourceMembers.primarySeenBy(snapshot, it).stream())
                .map(Member::host));
    List<HostPort> seeds = set.annotations().join().seeds();
    List<HostPort> recorded = Situation.of(snapshot).furtherSeeds(seeds);
    return named.isEmpty()
        ? unasked(snapshot, Stream.concat(seeds.stream(), recorded.stream()))
        : named;
  }

  /** The standby's members, whose versions the primary needs. Unreachable ones would delay it. */
  private static Stream<HostPort> standbyBeforeRaise(Snapshot snapshot) {
    return snapshot.ownMongod() instanceof Mongod.InSet own
            && own.writable()
            && snapshot.statefulSet() instanceof StatefulSetView.Known set
            && own.compatibility().filter(set.annotations().compatibility()::raises).isPresent()
            && snapshot.selfPod().filter(Pod::terminating).isEmpty()
        ? own.config().members().stream()
            .filter(it -> SiteRole.STANDBY.includes(it) && Quorum.isHealthy(it, own))
            .map(Member::host)
        : Stream.empty();
  }

  /** The voters that this member relies on before it stops, or hands the primary back. */
  private static Stream<HostPort> voters(Snapshot snapshot, Join join) {
    return snapshot.ownMongod() instanceof Mongod.InSet own
            && own.self().filter(Member::voting).isPresent()
            && (snapshot.selfPod().filter(Pod::terminating).isPresent()
                || (own.writable() && !join.phase().takesOver()))
        ? SourceMembers.of(snapshot, own.config()).stream()
            .filter(it -> it.voting() && Quorum.isHealthy(it, own))
            .map(Member::host)
        : Stream.empty();
  }

  /** A source that was shut down after the take-over must not delay the pods' own failover. */
  private static boolean mayHavePrimary(Snapshot snapshot) {
    if (!(snapshot.ownMongod() instanceof Mongod.InSet own)) {
      return true;
    }
    List<Member> source = SourceMembers.of(snapshot, own.config());
    return !own.writable()
        && own.primary()
            .map(source::contains)
            .orElseGet(() -> source.stream().anyMatch(Member::voting));
  }

  private static List<HostPort> unasked(Snapshot snapshot, Stream<HostPort> hosts) {
    return hosts.filter(it -> !snapshot.sources().containsKey(it)).distinct().toList();
  }
}
