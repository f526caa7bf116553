package io.setkeeper.keeper;

import io.setkeeper.core.join.Sites;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.keeper.http.EndpointResponse;
import io.setkeeper.keeper.http.Endpoints;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.observe.ParallelProbes;
import io.setkeeper.observe.PeerRequirement;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The answers about the members, mainly for this pod's backup process: {@link
 * SidecarPaths#FOREIGN_MEMBERS}, {@link SidecarPaths#MEMBERS_PER_NODE} and {@link
 * SidecarPaths#STALLED_MEMBERS}.
 */
final class ForeignMemberRequests implements Endpoints.Receiver, ControlLoop.Listener {
  private volatile Optional<Snapshot> latest = Optional.empty();

  @Override
  public void taken(Reconciliation step, Instant begun) {
    latest = Optional.of(step.snapshot());
  }

  /** The snapshot of the last pass. */
  Optional<Snapshot> latest() {
    return latest;
  }

  @Override
  public EndpointResponse receive(String ignored) {
    return latest
        .flatMap(ForeignMemberRequests::hosts)
        .map(EndpointResponse::ok)
        .orElseGet(() -> EndpointResponse.unavailable("the members are not known"));
  }

  /** Whether all members of the other site pass a test. A missing or unknown site does not. */
  boolean holdsForOtherSite(Predicate<HostPort> test) {
    List<HostPort> hosts = otherSite();
    return hosts.isEmpty()
        ? latest.filter(it -> !hasSites(it)).isPresent()
        : hosts.stream().allMatch(test);
  }

  private static boolean hasSites(Snapshot snapshot) {
    return snapshot.record() instanceof PersistedState.Initiated record && record.hasSites();
  }

  /** The members of the other site; none if there is no standby, or mongod does not answer. */
  private List<HostPort> otherSite() {
    return latest
        .flatMap(it ->
            it.ownMongod() instanceof Mongod.InSet own
                ? Sites.of(it, own.config())
                : Optional.empty())
        .stream()
        .flatMap(it -> it.other().stream())
        .filter(it -> !it.arbiterOnly())
        .map(Member::host)
        .toList();
  }

  /** Tests a {@link PeerRequirement} for the CLI. It connects only to members of the config. */
  EndpointResponse testOtherSite(String text, MongodAccess access) {
    List<HostPort> hosts = otherSite();
    return PeerRequirement.parse(text)
        .filter(_ -> !hosts.isEmpty())
        .map(it -> ParallelProbes.ask(hosts, host -> host, host -> it.isMetBy(host, access)))
        .map(met -> hosts.stream().filter(it -> !met.getOrDefault(it, false)).map(it -> " " + it))
        .map(unmet ->
            EndpointResponse.ok(PeerRequirement.UNMET + unmet.collect(Collectors.joining())))
        .orElseGet(() -> EndpointResponse.refused("the requirement or the other site is unknown"));
  }

  /** The hosts of the stalled members. */
  EndpointResponse stalled() {
    return EndpointResponse.ok(
        latest.map(Snapshot::ownMongod).orElse(null) instanceof Mongod.InSet own
            ? own.peers().stream()
                .filter(PeerView::stalled)
                .flatMap(it -> own.config().member(it.id()).stream())
                .map(it -> it.host().toString())
                .collect(Collectors.joining("\n"))
            : "");
  }

  /** The largest number of pods on one node. */
  EndpointResponse perNode() {
    List<String> nodes =
        latest.stream()
            .flatMap(it -> it.pods().stream())
            .flatMap(it -> it.placement().node().stream())
            .toList();
    return EndpointResponse.ok(
        Integer.toString(
            nodes.stream().mapToInt(it -> Collections.frequency(nodes, it)).max().orElse(1)));
  }

  /** Empty while the config names this pod in an unknown way, as it may then name the others. */
  private static Optional<String> hosts(Snapshot snapshot) {
    if (!(snapshot.ownMongod() instanceof Mongod.InSet own
        && snapshot.statefulSet() instanceof StatefulSetView.Known set)) {
      return Optional.empty();
    }
    List<HostPort> foreign =
        own.config().members().stream()
            .map(Member::host)
            .filter(host -> MemberNames.ordinal(snapshot, set, host).isEmpty())
            .filter(host -> snapshot.pods().stream().noneMatch(pod -> pod.isAt(host)))
            .toList();
    return own.self()
        .filter(self -> !foreign.contains(self.host()))
        .map(_ -> foreign.stream().map(HostPort::toString).collect(Collectors.joining("\n")));
  }
}
