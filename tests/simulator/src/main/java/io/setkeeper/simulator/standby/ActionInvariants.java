package io.setkeeper.simulator.standby;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.invariant.HealthyMajority;
import io.setkeeper.core.invariant.OneVotingChange;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRequest;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.simulator.invariant.ForcedOnRequest;
import io.setkeeper.simulator.invariant.NoVoteWithoutData;
import io.setkeeper.simulator.invariant.RemovedOnRequest;
import io.setkeeper.simulator.keeper.SidecarObserver;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.mark.StandbyMarks;
import java.util.List;
import java.util.Objects;

/** The invariants about the actions of one site's sidecars, and the marks of these actions. */
record ActionInvariants(SitePair pair, Site site) implements SidecarObserver {
  /** The time for several heartbeats. */
  private static final long TO_HEAR = 8_000;

  @Override
  public void decided(Snapshot snapshot, Decision decision) {
    if (decision instanceof Decision.Refuse
        && decision.reason().why().contains("of the other site answers")) {
      pair.marks().reached(StandbyMarks.PROMOTION_REFUSED);
    }
  }

  @Override
  public void acts(Snapshot snapshot, Action action, long readStart) {
    List<StatefulSetView.Known> wanted = site.api().wantedSince(readStart);
    switch (action) {
      case Action.Reconfig sent -> checkReconfig(sent, snapshot.ownMongod(), wanted);
      case Action.OnSource(var primary, Action.Reconfig sent) ->
          checkReconfig(sent, Objects.requireNonNull(snapshot.sources().get(primary)), wanted);
      case Action.ForceReconfig(var from, var to, _, _) when from.equals(to) ->
          pair.marks().reached(StandbyMarks.TERM_RAISED_AGAIN);
      case Action.ForceReconfig(var from, var to, _, _) when ForcedOnRequest.isFence(from, to) ->
          checkFence(from, to);
      case Action.ForceReconfig(var from, var to, _, _) -> {
        ForcedOnRequest.asked(
                snapshot.self(),
                from,
                to,
                wanted.stream().flatMap(it -> it.annotations().recoverFrom().stream()).toList())
            .ifPresent(pair::violates);
        checkSilence(site.places().get(Names.ordinal(snapshot.self())), from, readStart - TO_HEAR);
      }
      case Action.Initiate _ when site.equals(pair.west()) ->
          pair.violates("one-initiation", "the standby initiates a set");
      default -> {}
    }
  }

  private void checkFence(ReplicaSetConfig from, ReplicaSetConfig to) {
    if (site.record()
            .flatMap(PersistedState.Initiated::lastOrder)
            .filter(it -> it.replaces(from))
            .isEmpty()
        || to.members().stream().anyMatch(it -> it.priority() > 0 && !site.includes(it))) {
      pair.violates(
          "forced-by-order", site + " forces a config in favor of a member that no request names");
    }
  }

  private void checkSilence(String survivor, ReplicaSetConfig config, long since) {
    config.without(site::includes).members().stream()
        .flatMap(it -> pair.mongod(it).stream())
        .filter(it -> it.state().readable() && !it.isTerminating() && it.hasBeenMemberSince(since))
        .filter(it -> pair.network().haveReachedEachOtherSince(survivor, it.place(), since))
        .findFirst()
        .ifPresent(it ->
            pair.violates(
                "promoted-only-if-silent",
                "%s is promoted while %s answers".formatted(survivor, it.place())));
  }

  private void checkReconfig(
      Action.Reconfig action, Mongod answer, List<StatefulSetView.Known> wanted) {
    ReplicaSetConfig from = action.from();
    ReplicaSetConfig to = action.to();
    Site active = pair.activeIn(from);
    if (answer instanceof Mongod.InSet primary) {
      OneVotingChange.asked(from, to, primary.committed())
          .or(() -> HealthyMajority.asked(to, primary))
          .or(() -> NoVoteWithoutData.asked(to, primary))
          .ifPresent(pair::violates);
    }
    if (!pair.activeIn(to).equals(active)) {
      pair.marks()
          .reached(
              from.voters().stream().anyMatch(site::includes)
                  ? StandbyMarks.REVERSED
                  : StandbyMarks.SWITCHED);
      if (site.equals(active) || !isRequested(wanted, SiteRequest.Kind.SWITCH, from)) {
        pair.violates(
            "switched-on-request",
            "%s exchanges the roles without a request for config %s"
                .formatted(site, from.version()));
      }
    }
    to.voters().stream()
        .filter(it -> !active.includes(it) && from.member(it.id()).filter(Member::voting).isEmpty())
        .forEach(it -> pair.violates("standby-gets-no-vote", it.host() + " gets a vote"));
    boolean removesStandby = isRequested(wanted, SiteRequest.Kind.REMOVE, from);
    RemovedOnRequest.asked(
            from,
            to,
            it ->
                (!active.includes(it) && (removesStandby || it.arbiterOnly()))
                    || (site.includes(it)
                        && wanted.stream().anyMatch(set -> set.scalesDown(site.ordinal(it)))))
        .ifPresent(pair::violates);
    if (!site.equals(active) && !removesStandby && to.members().size() < from.members().size()) {
      pair.marks().reached(StandbyMarks.STANDBY_SHRINKS);
    }
  }

  private static boolean isRequested(
      List<StatefulSetView.Known> wanted, SiteRequest.Kind kind, ReplicaSetConfig config) {
    return wanted.stream()
        .flatMap(it -> it.annotations().join().site().stream())
        .anyMatch(new SiteRequest(kind, config.version().version())::equals);
  }
}
