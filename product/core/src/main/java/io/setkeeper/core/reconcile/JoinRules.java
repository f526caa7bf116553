package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.AnnotatedSettings;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The rules of {@link PrimaryReconciler} during a migration. With a source {@code a b c}:
 *
 * <pre>
 *   follow      {a* b c | 0 1 2}, where the pods are hidden
 *   announce    {a* b c | 0 1 2}
 *   take-over   {0* 1 2 | a b c}
 *   finish      {0* 1 2}
 *   leave       {a* b c}
 * </pre>
 *
 * <p>{@link VoteTransfer} moves the votes. The rules here change only members without votes, so no
 * majority changes. The set's settings, horizons and FCV stay as the source has them until the
 * migration has finished. The active site of a switch takes over by the same rules.
 */
final class JoinRules {

  static final String FINISH = "finish-migration";
  private static final String LEAVE = "leave-source";

  private JoinRules() {}

  /** The rules that add members and assign votes, in their order. */
  static List<Function<PrimaryView, Optional<Decision>>> of(PrimaryView view, Join join) {
    if (join.phase().takesOver()) {
      return view.sourceVotes()
          ? List.of(JoinRules::add, JoinRules::takeOver)
          : withOwnVotes(it -> finish(it, join));
    }
    VoteTransfer back = VoteTransfer.toSource(view, join);
    if (!back.hasCandidate() && !view.sourceVotes()) {
      return withOwnVotes(_ -> back.decide());
    }
    return join.phase() == Join.Phase.LEAVE
        ? List.of(_ -> back.decide().or(() -> leave(view)))
        : List.of(JoinRules::add, _ -> back.decide().or(() -> announceOrHide(view, join)));
  }

  private static List<Function<PrimaryView, Optional<Decision>>> withOwnVotes(
      Function<PrimaryView, Optional<Decision>> last) {
    return List.of(MemberAddition::decide, Promotion::decide, MemberAttributes::decide, last);
  }

  /** Clients discover pods without votes only before a take-over. */
  static Optional<Decision> announceOrHide(PrimaryView view, Join join) {
    return join.phase() == Join.Phase.ANNOUNCE ? announce(view) : hide(view);
  }

  /** The decision when the phase is complete. */
  static Decision atRest(PrimaryView view, Join join) {
    return new Decision.Converged(
        Reason.of(
            Joining.RULE,
            "Nothing to do",
            switch (join.phase()) {
              case FOLLOW, ANNOUNCE ->
                  "the pods replicate from the source without votes; setkeeper migrate moves the votes and the primary to them";
              case LEAVE -> "the pods have left the source, so the StatefulSet can be deleted";
              case TAKE_OVER, FINISH, FINISHED ->
                  "the pods have the primary and all votes; setkeeper migrate --finish removes "
                      + names(view, view.sourceMembers());
            }));
  }

  static Optional<Decision> add(PrimaryView view) {
    return MemberAddition.hidden(view)
        .map(it ->
            JoinRecording.refusalToAdd(view).or(() -> SiteRules.refusalToAdd(view)).orElse(it));
  }

  /** The take-over starts only if it can be completed. Clients discover the pods first. */
  private static Optional<Decision> takeOver(PrimaryView view) {
    return view.wanted().definesMembers()
        ? obstacleToTakeOver(view).or(() -> announce(view)).or(VoteTransfer.toPods(view)::decide)
        : Optional.empty();
  }

  static Optional<Decision> obstacleToTakeOver(PrimaryView view) {
    VoteTransfer transfer = VoteTransfer.toPods(view);
    List<Member> managed = VoteAssignment.managed(view);
    Reason reason =
        Reason.of(
            transfer.rule(),
            "Taking over from " + view.situation().sourceName(),
            "it was requested");
    OptionalInt missing =
        view.wanted()
            .dataOrdinals()
            .filter(ordinal ->
                managed.stream().noneMatch(it -> view.ordinal(it).equals(OptionalInt.of(ordinal))))
            .findFirst();

    if (missing.isPresent() && managed.stream().noneMatch(Member::voting)) {
      return Optional.of(
          transfer.waits(
              "%s-%d is not a member yet, or its settings can't be applied"
                  .formatted(view.wanted().name(), missing.getAsInt())));
    }

    return ImplicitWriteConcern.refusal(
            view, view.config(), view.config().without(Member::arbiterOnly), reason)
        .or(transfer::obstacle);
  }

  private static Optional<Decision> announce(PrimaryView view) {
    ReplicaSetConfig next = view.config();
    for (Member member : VoteAssignment.managed(view)) {
      if (!member.voting() && view.isCaughtUp(member)) {
        next = next.change(member.id(), it -> MemberAttributes.desired(view, it));
      }
    }
    return change(
        view,
        next,
        VoteTransfer.TAKE_OVER,
        "Making the pods visible to clients",
        "clients must discover them before the primary moves");
  }

  private static Optional<Decision> hide(PrimaryView view) {
    ReplicaSetConfig next = view.config();
    for (Member member : view.podMembers()) {
      Member hidden = AnnotatedSettings.hide(member);
      next = next.change(member.id(), _ -> hidden.withHidden(!mayRelay(view, hidden)));
    }
    if (view.podMembers().stream().anyMatch(it -> mayRelay(view, AnnotatedSettings.hide(it)))) {
      return change(
          view,
          next,
          SiteRules.RULE,
          "Letting the pods relay the oplog",
          Annotations.STANDBY_RELAY + " requests it, which keeps them visible to clients");
    }
    return change(
        view,
        next,
        VoteTransfer.HAND_BACK,
        "Hiding the pods from clients",
        view.situation().sourceName() + " has the primary and all votes");
  }

  /** A member that the user has hidden stays hidden. See {@code StandbySync}. */
  private static boolean mayRelay(PrimaryView view, Member hidden) {
    return view.sites().isPresent()
        && view.wanted().annotations().join().relay()
        && AnnotatedSettings.isMarkedHidden(hidden)
        && !VoteAssignment.annotation(view, hidden).hidden().orElse(false);
  }

  private static Optional<Decision> leave(PrimaryView view) {
    return remove(view, view.podMembers(), LEAVE, "the migration was aborted");
  }

  private static Optional<Decision> finish(PrimaryView view, Join join) {
    return join.phase() == Join.Phase.FINISH
        ? remove(
            view,
            view.sourceMembers(),
            FINISH,
            "the pods have taken over, and the end of the migration was requested")
        : Optional.empty();
  }

  private static Optional<Decision> remove(
      PrimaryView view, List<Member> members, String rule, String why) {
    return change(
        view,
        view.config().without(members::contains),
        rule,
        "Removing " + names(view, members),
        why);
  }

  static Optional<Decision> change(
      PrimaryView view, ReplicaSetConfig next, String rule, String what, String why) {
    return next.equals(view.config())
        ? Optional.empty()
        : Optional.of(view.reconfig(next, rule, what, why));
  }

  private static String names(PrimaryView view, List<Member> members) {
    return members.stream().map(view::name).collect(Collectors.joining(", "));
  }
}
