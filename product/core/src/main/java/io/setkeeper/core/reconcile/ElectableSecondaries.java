package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The members that can take over from the primary, and can stay primary.
 *
 * <p>A primary that is about to lose its vote, its priority or its membership must step down first.
 * It does so only if another electable member can stay primary. Otherwise the same annotations
 * would make its successor step down too, and the set would fail over forever. Until there is such
 * a member, the primary stays and says what it waits for.
 *
 * <p>First, members that could not stay primary get priority 0, so that none of them is elected.
 * For example, 2 is to lose its vote as well:
 *
 * <pre>
 *   {0* 1 2} → {0* 1 2}, where 2 has priority 0 → 0 steps down → {0 1* 2}
 * </pre>
 */
public final class ElectableSecondaries {
  private ElectableSecondaries() {}

  /**
   * The primary, if the settings of all other members keep them from taking over. It then can't
   * step down, and keeps its vote, however healthy the set is.
   */
  public static Optional<Member> onlyElectable(Snapshot snapshot, Mongod.InSet primary) {
    if (!(snapshot.statefulSet() instanceof StatefulSetView.Known set)) {
      return Optional.empty();
    }
    PrimaryView view =
        new PrimaryView(snapshot, set, primary, Policy.of(primary.config().setName()));
    boolean hasOther =
        view.config().members().stream()
            .filter(m -> !view.isSelf(m) && !view.isScaledDown(m) && !view.isRemovalOrdered(m))
            .anyMatch(m ->
                VoteAssignment.isManaged(view, m)
                    ? MemberAttributes.priority(view, m) > 0
                    : m.priority() > 0);
    return hasOther ? Optional.empty() : primary.self();
  }

  /**
   * The next step of the step-down to a member that can stay primary; empty if there is none now.
   *
   * @param what the reason for the step-down, as text
   */
  static Optional<Decision> switchOver(PrimaryView view, String rule, String what, String why) {
    if (!hasSuccessor(view, ElectableSecondaries::canStayPrimary)) {
      return Optional.empty();
    }
    ReplicaSetConfig next = view.config();
    for (Member member : view.config().members()) {
      if (mustBeUnelectable(view, member)) {
        next = next.change(member.id(), m -> m.with(m.votes(), 0));
      }
    }
    if (next.equals(view.config())) {
      return Optional.of(
          new Decision.Act(new Action.StepDown(), Reason.of(rule, "Stepping down: " + what, why)));
    }
    return Optional.of(
        view.reconfig(
            next,
            rule,
            "Setting the priority of members that can't stay primary to 0",
            "this primary steps down next, and its successor must be able to stay: " + what));
  }

  /** Waits, because no member can take over. */
  static Decision waits(String rule, String what) {
    return new Decision.Wait(
        Reason.of(rule, what, "no other electable member that can stay primary is caught up"));
  }

  /**
   * Whether the member must not be electable now: the primary is about to switch over to a member
   * that can stay primary, and this one can't.
   */
  static boolean mustBeUnelectable(PrimaryView view, Member member) {
    Optional<Member> self = view.config().member(view.own().selfId());
    boolean isOurs = view.isScaledDown(member) || VoteAssignment.isManaged(view, member);
    return isOurs
        && !view.isSelf(member)
        && self.isPresent()
        && !canStayPrimary(view, self.get())
        && !canStayPrimary(view, member)
        && hasSuccessor(view, ElectableSecondaries::canStayPrimary);
  }

  /** Whether another member that passes a test could be elected now. */
  static boolean hasSuccessor(PrimaryView view, BiPredicate<PrimaryView, Member> test) {
    return view.config().members().stream()
        .anyMatch(m -> !view.isSelf(m) && view.isElectable(m) && test.test(view, m));
  }

  /** Whether the member would keep its membership, its vote and a priority as the primary. */
  static boolean canStayPrimary(PrimaryView view, Member member) {
    boolean goes = view.isScaledDown(member) || view.isRemovalOrdered(member);
    if (goes || !VoteAssignment.isManaged(view, member)) {
      return !goes;
    }
    PrimaryView then = withPrimary(view, member);
    return VoteAssignment.holders(then, VoteAssignment.managed(then)).contains(member)
        && MemberAttributes.priority(then, member) > 0;
  }

  /** The same set, as if this member were its primary. */
  private static PrimaryView withPrimary(PrimaryView view, Member member) {
    return new PrimaryView(
        view.snapshot(), view.wanted(), view.own().withSelfId(member.id()), view.policy());
  }
}
