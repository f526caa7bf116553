package io.setkeeper.simulator.standby;

import io.setkeeper.core.join.Sites;
import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.simulator.invariant.ConvergedState;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import java.util.List;
import java.util.Optional;

/** The state that two sites reach when nothing disturbs them. */
record ConvergedSites(SitePair pair) {
  /** The first thing that the sites lack; empty if they have converged. */
  Optional<String> lacks(boolean withStandby) {
    if (!(pair.primary().map(SimulatedMongod::ask).orElse(null) instanceof Mongod.InSet primary)) {
      return Optional.of("there is no writable primary");
    }
    ReplicaSetConfig config = primary.config();
    Site active = pair.activeIn(config);
    Site standby = pair.other(active);
    return ConvergedState.lacks(
            active.statefulSet(),
            primary.withConfig(config.without(standby::includes)),
            active::host)
        .or(() ->
            unless(
                pair.running().filter(SimulatedMongod::writable).count() == 1,
                "there are two primaries"))
        .or(() ->
            unless(
                active.record().filter(it -> it.join().isEmpty()).isPresent(),
                "the active site is not recorded as an ordinary set"))
        .or(() ->
            unless(
                config.members().stream().filter(active::includes).noneMatch(Member::hidden),
                "a member of the active site is hidden"))
        .or(() ->
            withStandby
                ? lacksAsStandby(standby, primary)
                : unless(
                    !SiteRole.isUsedIn(config)
                        && config.members().stream().noneMatch(standby::includes),
                    "the config still has the standby or its tags"));
  }

  private static Optional<String> lacksAsStandby(Site site, Mongod.InSet primary) {
    List<Member> all = primary.config().members();
    List<Member> members = all.stream().filter(site::includes).toList();
    return unless(
            members.stream()
                .map(site::ordinal)
                .sorted()
                .toList()
                .equals(site.statefulSet().dataOrdinals().boxed().toList()),
            "the standby's members are not its pods")
        .or(() ->
            unless(
                members.stream()
                    .allMatch(it ->
                        it.hidden() != site.statefulSet().annotations().join().relay()
                            && !Sites.isAnnounced(it)
                            && it.votes() == 0),
                "a member of the standby votes, or has the wrong visibility"))
        .or(() ->
            unless(
                members.stream().allMatch(it -> Quorum.isHealthy(it, primary)),
                "a member of the standby is not healthy"))
        .or(() ->
            unless(
                all.stream()
                    .allMatch(it ->
                        it.arbiterOnly()
                            || (site.includes(it) ? SiteRole.STANDBY : SiteRole.ACTIVE)
                                .includes(it)),
                "a member lacks the tag of its site"))
        .or(() ->
            unless(
                site.record()
                    .flatMap(PersistedState.Initiated::join)
                    .filter(it ->
                        it.standby()
                            && it.phase() == Join.Phase.FOLLOW
                            && it.added().size() == members.size())
                    .isPresent(),
                "the standby is not recorded"));
  }

  private static Optional<String> unless(boolean holds, String lack) {
    return holds ? Optional.empty() : Optional.of(lack);
  }
}
