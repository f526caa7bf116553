package io.setkeeper.simulator.mutant;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.join.SourceMembers;
import io.setkeeper.core.join.SourcePrimary;
import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.RecoveryRequest;
import io.setkeeper.core.state.SiteRequest;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.simulator.fault.StatefulSetEdits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** What the mutants of a set with two sites see or decide. */
final class StandbyFlaws {
  private StandbyFlaws() {}

  /** Hides the promotion from its primary, which then does not miss its term. */
  static Snapshot withoutPromotedAt(Snapshot s) {
    return SnapshotChanges.mongods(
        s,
        it ->
            it instanceof Mongod.InSet in && in.writable() && in.config().version().term() < 0
                ? in.withConfig(
                    in.config().changeAll(member -> member.withTag(SiteRole.PROMOTED_AT_TAG, "")))
                : it);
  }

  static Decision keepingTheTerm(Decision decision) {
    return decision
            instanceof
            Decision.Act(Action.ForceReconfig(var from, var to, _, var isFence), var reason)
        ? new Decision.Act(new Action.ForceReconfig(from, to, 0, isFence), reason)
        : decision;
  }

  static Snapshot withCurrentRequest(Snapshot s) {
    return s.ownMongod() instanceof Mongod.InSet own
        ? annotated(
            s,
            it ->
                it.withJoin(
                    it.join()
                        .withSite(
                            it.join()
                                .site()
                                .map(old ->
                                    new SiteRequest(
                                        old.kind(), own.config().version().version())))))
        : s;
  }

  static Snapshot withoutDivergence(Snapshot s) {
    return SourcePrimary.of(s)
        .map(primary ->
            SnapshotChanges.mongods(
                s,
                it ->
                    it instanceof Mongod.Removed removed
                        ? new Mongod.Removed(removed.config(), primary.answer().applied())
                        : it))
        .orElse(s);
  }

  static Snapshot withSilentOtherSite(Snapshot s) {
    return s.statefulSet() instanceof StatefulSetView.Known set
            && set.annotations().recoverFrom().isPresent()
        ? SnapshotChanges.mongods(
            s.withSources(Map.of()),
            it ->
                it instanceof Mongod.InSet in && !in.writable()
                    ? in.withPeers(
                        in.peers().stream()
                            .filter(peer ->
                                in.config()
                                    .member(peer.id())
                                    .flatMap(member -> s.pod(member.host()))
                                    .isPresent())
                            .toList())
                    : it)
        : s;
  }

  static Snapshot withPromotionRequest(Snapshot s) {
    if (s.join().isEmpty() || !(s.ownMongod() instanceof Mongod.InSet own) || own.seesMajority()) {
      return s;
    }
    List<String> others =
        SourceMembers.of(s, own.config()).stream().map(it -> it.host().toString()).toList();
    return annotated(
        s,
        StatefulSetEdits.recoverFrom(
            Optional.of(new RecoveryRequest(s.self(), own.config().version(), others))));
  }

  static Decision withVoteForStandby(Snapshot s, Decision decision) {
    return SnapshotChanges.primary(s)
        .filter(_ -> decision instanceof Decision.Converged)
        .flatMap(own ->
            own.config().members().stream()
                .filter(it -> SiteRole.STANDBY.includes(it) && Quorum.isHealthy(it, own))
                .findFirst()
                .map(it ->
                    SnapshotChanges.reconfig(
                        decision,
                        own.config(),
                        own.config().change(it.id(), member -> member.with(1, 0)))))
        .orElse(decision);
  }

  private static Snapshot annotated(Snapshot s, UnaryOperator<AnnotationSpec> change) {
    return SnapshotChanges.statefulSet(s, StatefulSetEdits.annotate(change));
  }
}
