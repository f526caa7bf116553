package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.join.Situation;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The rules for an initiated set, which the sidecar of the writable primary applies. The first rule
 * that has something to do decides. Their order is part of the safety argument:
 *
 * <ol>
 *   <li>A primary whose pod terminates steps down. It needs nothing else for that.
 *   <li>The state ConfigMap comes before every reconfig, so an {@code _id} in use is recorded
 *       before its member can be removed.
 *   <li>Only a committed config is changed. So every reconfig starts from what a majority has, and
 *       two consecutive configs always share a majority.
 *   <li>The vote of a member without data is taken before anything is built on it.
 *   <li>Members that were scaled down are removed before any are added, so growing and shrinking
 *       never overlap.
 *   <li>Members get their DNS names before new members are searched for. Otherwise a member with an
 *       old name would be taken for a new one.
 *   <li>Horizons change before members are added, so a new member finds its address free.
 *   <li>New members are added before votes are given, so they sync while the others get their votes
 *       one by one.
 *   <li>Attributes and settings, which change no vote, come last. Then the resulting config is
 *       recorded.
 *   <li>The feature compatibility version is raised only when there is nothing else to do.
 *   <li>Declared users and roles come after all of that ({@link DeclaredUsers}).
 * </ol>
 *
 * <p>Whichever rule decides, a reconfig must pass {@link ReconfigPreconditions}, and {@link
 * MemberIdReservation} comes before it. While the second or third rule waits, nothing else is done.
 * Any other rule that waits or refuses does not block the others. What it waits for may be what
 * another rule brings about (a removal frees a vote, for example), and each change is safe by
 * itself. Its reason is reported when there is nothing else to do. For the same reason, a change
 * that mongod may refuse ({@link ImplicitWriteConcern}) is made only when no other is due.
 */
final class PrimaryReconciler {
  private static final List<Function<PrimaryView, Optional<Decision>>> THEN =
      List.of(
          WipedVoters::decide,
          MemberRemoval::decide,
          MemberRenaming::decide,
          SiteRules::decide,
          Horizons::decide,
          MemberAddition::decide,
          Promotion::decide,
          MemberAttributes::decide,
          QuickFailover::decide,
          PersistedStateMaintenance::noteConfig,
          ConvergenceStatus::decide);

  private PrimaryReconciler() {}

  static Decision decide(
      Snapshot snapshot,
      StatefulSetView.Known wanted,
      Mongod.InSet own,
      Policy policy,
      Instant now) {
    PrimaryView view = new PrimaryView(snapshot, wanted, own, policy);
    Optional<Decision> switchover = GracefulStepDown.decide(view, now);
    Decision next = switchover.filter(PrimaryReconciler::isDue).orElseGet(() -> apply(view, now));
    return isDue(next) ? next : switchover.orElse(next);
  }

  /** Applies the rules that hold for any primary, also for one in a migration's source. */
  static Decision apply(PrimaryView view, Instant now) {
    return PersistedStateMaintenance.decide(view)
        .or(() -> SiteRules.restoreTerm(view))
        .or(() -> ConfigCommitment.decide(view))
        .or(() -> JoinRecording.awaitOwnPod(view))
        .or(() -> SiteRules.recordRole(view))
        .or(() -> JoinRecording.decide(view))
        .orElseGet(() -> DeclaredUsers.decide(view, changeMembers(view, now)));
  }

  private static Decision changeMembers(PrimaryView view, Instant now) {
    return switch (view.situation()) {
      case Situation.Migrating(Join join) -> byJoinRules(view, join);
      case Situation.ActiveSite(Optional<Join> takeOver) when takeOver.isPresent() ->
          byJoinRules(view, takeOver.get());
      case Situation.StandbySite(Join join) ->
          whileJoining(view, join, SiteRules.ofStandby(join), () -> SiteRules.atRest(join));
      case Situation.Alone _, Situation.ActiveSite _ -> then(view, THEN, () -> whole(view, now));
    };
  }

  private static Decision byJoinRules(PrimaryView view, Join join) {
    return whileJoining(view, join, JoinRules.of(view, join), () -> JoinRules.atRest(view, join));
  }

  private static Decision whileJoining(
      PrimaryView view,
      Join join,
      List<Function<PrimaryView, Optional<Decision>>> ofPhase,
      Supplier<Decision> atRest) {
    List<Function<PrimaryView, Optional<Decision>>> rules =
        new ArrayList<>(
            List.of(
                WipedVoters::decide,
                MemberRemoval::decide,
                MemberRenaming::decide,
                SiteRules::decide));
    rules.addAll(ofPhase);
    rules.add(PersistedStateMaintenance::noteConfig);
    if (join.phase() != Join.Phase.LEAVE) {
      rules.add(ConvergenceStatus::decide);
    }
    return view.afterFreshRead(then(view, rules, atRest));
  }

  private static Decision then(
      PrimaryView view,
      List<Function<PrimaryView, Optional<Decision>>> rules,
      Supplier<Decision> atRest) {
    List<Decision> waiting = new ArrayList<>();
    Optional<Decision> last = Optional.empty();
    for (Function<PrimaryView, Optional<Decision>> rule : rules) {
      Optional<Decision> checked =
          rule.apply(view).map(decision -> ReconfigPreconditions.check(view, decision));
      boolean mayBeRefused =
          checked.filter(d -> ImplicitWriteConcern.isLeftToMongod(view, d)).isPresent();
      Optional<Decision> said =
          checked.map(decision -> MemberIdReservation.reserveBefore(view, decision));
      if (mayBeRefused) {
        last = last.or(() -> said);
      } else if (said.filter(PrimaryReconciler::isDue).isPresent()) {
        return said.get();
      } else {
        said.ifPresent(waiting::add);
      }
    }
    return last.orElseGet(() -> waiting.isEmpty() ? atRest.get() : waiting.getFirst());
  }

  /** What is left to do, or to report, when the set is whole. */
  private static Decision whole(PrimaryView view, Instant now) {
    Optional<Decision> ordered = FeatureCompatibility.ordered(view, now);
    return ordered
        .filter(decision -> !(decision instanceof Decision.Converged))
        .or(() -> Horizons.refusal(view))
        .or(() -> LastErrorDefaults.decide(view))
        .or(() -> ordered)
        .or(() -> FeatureCompatibility.advice(view))
        .orElseGet(() -> ConvergenceStatus.whole(view));
  }

  static boolean isDue(Decision decision) {
    return switch (decision) {
      case Decision.Act act -> true;
      case Decision.ReadAgain again -> true;
      case Decision.Wait wait -> false;
      case Decision.Refuse refuse -> false;
      case Decision.Converged rest -> false;
    };
  }
}
