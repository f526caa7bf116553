package io.setkeeper.authoring.join;

import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.manifests.model.RoutableNames;
import io.setkeeper.remote.ShellWord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Finds the host names that old members, new members or clients could not use. Pure. */
final class NameChecks {
  private final JoinRequest request;
  private final JoinSource source;
  private final NewSet set;
  private final List<Diagnostic> found = new ArrayList<>();

  private NameChecks(JoinRequest request, JoinSource source, NewSet set) {
    this.request = request;
    this.source = source;
    this.set = set;
  }

  /**
   * All obstacles.
   *
   * @param renaming how to give the source's members routable names
   */
  static List<Diagnostic> obstacles(
      JoinRequest request,
      JoinSource source,
      NewSet set,
      ReplicaSetConfig config,
      Supplier<String> renaming) {
    NameChecks checks = new NameChecks(request, source, set);
    checks.names(config);
    source
        .inSameCluster(request)
        .ifPresentOrElse(
            it -> checks.routesInCluster(config, it), () -> checks.routes(config, renaming));
    return checks.found;
  }

  private void names(ReplicaSetConfig config) {
    for (Member member : config.members()) {
      String host = member.host().host();
      if (set.options()
          .network()
          .memberNames()
          .flatMap(RoutableNames::inUse)
          .filter(it -> it.ordinalOf(member.host(), 0).isPresent())
          .isPresent()) {
        found.add(
            JoinCode.NAME_CONFLICT.error(
                "Its member %s matches --member-names, so it would count as a pod"
                    .formatted(member.host()),
                "Choose another pattern, or list the new members' addresses, with commas."));
      }
      if (source
          .workload()
          .filter(it -> !JoinNetwork.resolves(host, it, set.namespace()))
          .isPresent()) {
        found.add(
            JoinCode.NAME_RESOLUTION.error(
                "The new pods can't reach its member by the name " + member.host(),
                "Use its full DNS name, on the primary: cfg = rs.conf(); cfg.members.find(m => m._id == %d).host = \"FULL-NAME:%d\"; rs.reconfig(cfg)"
                    .formatted(member.id(), member.host().port())));
      }
    }
  }

  private void routesInCluster(ReplicaSetConfig config, SourceWorkload workload) {
    List<String> hosts = config.members().stream().map(it -> it.host().host()).toList();
    List<String> domains = hosts.stream().flatMap(it -> JoinNetwork.domainOf(it).stream()).toList();
    if (!domains.isEmpty() && !domains.contains(set.domain())) {
      found.add(
          JoinCode.NAME_RESOLUTION.warning(
              "Its members are in the cluster domain %s, but the new ones would be in %s"
                  .formatted(domains.getFirst(), set.domain()),
              "Add --cluster-domain " + ShellWord.of(domains.getFirst())));
    }
    hosts.stream()
        .filter(it -> !hasRoutableNames() && JoinNetwork.isExternal(it, workload))
        .findFirst()
        .ifPresent(it ->
            found.add(
                JoinCode.NAME_RESOLUTION.warning(
                    "Its member %s has an external name, but clients outside the Kubernetes cluster can't resolve the new pods' names"
                        .formatted(it),
                    routableNamesRemedy())));
  }

  private boolean hasRoutableNames() {
    return set.options().network().memberNames().flatMap(RoutableNames::inUse).isPresent();
  }

  private String routableNamesRemedy() {
    return "Give the new members routable names, as in --member-names '%s-{ordinal}.db.example.org:27017' (%s)."
        .formatted(set.name(), RoutableNames.DOCS);
  }

  /** Across the border of a Kubernetes cluster, both sides need routable names. */
  private void routes(ReplicaSetConfig config, Supplier<String> renaming) {
    List<String> hosts =
        config.members().stream()
            .map(Member::host)
            .filter(it -> !it.isLoopback())
            .map(HostPort::host)
            .toList();
    boolean isRemote = request.context().isPresent();
    if (isRemote
        && hosts.stream()
            .anyMatch(it -> it.endsWith(".svc") || it.endsWith(".svc." + set.domain()))) {
      found.add(
          JoinCode.NAME_RESOLUTION.error(
              "Its members have names that resolve only in its own Kubernetes cluster",
              renaming.get()));
    }
    if (!hasRoutableNames()
        && (isRemote || hosts.stream().anyMatch(it -> JoinNetwork.namespaceOf(it).isEmpty()))) {
      found.add(
          JoinCode.NAME_RESOLUTION.warning(
              "It runs outside the Kubernetes cluster, where the new pods' DNS names usually don't resolve",
              routableNamesRemedy()));
    }
  }
}
