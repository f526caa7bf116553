package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.quorum.MemberPods;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The rule that gives and takes votes, one in each config:
 *
 * <pre>
 *   {0* 1 2 | 3 4} → {0* 1 2 3 | 4} → {0* 1 2 3 4}
 * </pre>
 *
 * <p>Why this is safe: a member gets its vote when it is SECONDARY and caught up. From then on it
 * has what a majority has, and its vote can't help a candidate that lacks an acknowledged write. A
 * voter keeps its vote while it is unhealthy: health changes no quorum.
 *
 * <p>A member gets no vote while its pod is being replaced. Its PVC may have been deleted too, and
 * its mongod would acknowledge writes that are then lost with the volume. The primary's last
 * heartbeat can still show the former mongod when a new pod has an empty volume, so the mongod in
 * the present pod must itself report its data. This rule does not see a deleted PVC whose pod keeps
 * running: for that, a command condemns the PVC first.
 *
 * <p>{@link VoteAssignment} decides how many members vote, and which. A member that is not ready
 * yet does not count when a vote is given, but it counts when a vote is taken. So a member that is
 * unavailable for a while moves no vote.
 *
 * <p>If an arbiter votes, the member gets the vote first, and the priority in a second config
 * ({@link MemberAttributes}). Otherwise a member that lacks writes could be elected with the
 * arbiter's help before these writes are committed again (manual: rs.reconfigForPSASet).
 */
final class Promotion {
  private static final String RULE = "one-vote-at-a-time";

  private Promotion() {}

  static Optional<Decision> decide(PrimaryView view) {
    List<Member> managed = VoteAssignment.managed(view);
    List<Member> ready = managed.stream().filter(m -> m.voting() || isReady(view, m)).toList();
    List<Member> holders = VoteAssignment.holders(view, ready);
    Optional<Member> gets = holders.stream().filter(m -> !m.voting()).findFirst();
    Optional<Member> loses = loser(view, managed, holders);
    boolean full = view.config().voters().size() >= Policy.MAX_VOTERS;
    return full || gets.isEmpty()
        ? loses.map(member -> view.isSelf(member) ? switchOver(view) : demote(view, member))
        : gets.map(member -> promote(view, member));
  }

  /** A member that is to lose its delay is still behind by it, and must catch up first. */
  private static boolean isReady(PrimaryView view, Member member) {
    return view.isCaughtUp(member)
        && view.isCounted(member)
        && hasAnswered(view, member)
        && VoteAssignment.delay(view, member) >= member.delaySecs();
  }

  /** Whether the mongod in the member's pod reports that it is this member, and has the data. */
  static boolean hasAnswered(PrimaryView view, Member member) {
    return MemberPods.answer(view.snapshot(), view.config(), member)
        .filter(it -> it.state().readable())
        .isPresent();
  }

  /**
   * The voter that has one vote too many, even when all others are ready. One whose annotation
   * takes its vote comes first, and the primary last.
   */
  private static Optional<Member> loser(
      PrimaryView view, List<Member> managed, List<Member> holders) {
    List<Member> atLast = VoteAssignment.holders(view, managed);
    return managed.reversed().stream()
        .filter(m -> m.voting() && !holders.contains(m) && !atLast.contains(m))
        .min(
            Comparator.comparing(view::isSelf).thenComparing(m -> VoteAssignment.mayVote(view, m)));
  }

  private static Decision promote(PrimaryView view, Member member) {
    // All attributes change together: a member that is still hidden could not have a priority.
    Member voter = MemberAttributes.desired(view, member.with(1, 1));
    double priority = hasArbiter(view.config()) ? 0 : voter.priority();
    ReplicaSetConfig next = view.config().change(member.id(), m -> voter.with(1, priority));
    return view.reconfig(
        next,
        RULE,
        "Giving %s its vote".formatted(view.name(member)),
        "it is %s and caught up".formatted(view.state(member)));
  }

  static boolean hasArbiter(ReplicaSetConfig config) {
    return config.voters().stream().anyMatch(Member::arbiterOnly);
  }

  private static Decision switchOver(PrimaryView view) {
    return ElectableSecondaries.switchOver(
            view,
            RULE,
            "annotations give this member no vote",
            "a primary must vote, so the next primary's sidecar takes the vote")
        .orElseGet(() -> ElectableSecondaries.waits(RULE, "Waiting to take this primary's vote"));
  }

  private static Decision demote(PrimaryView view, Member member) {
    ReplicaSetConfig next = view.config().change(member.id(), m -> m.with(0, 0));
    String why =
        VoteAssignment.settings(view, member).votes().orElse(1) == 0
            ? "its annotation gives it no vote"
            : VoteAssignment.mayVote(view, member)
                ? "an odd number of votes tolerates as many failures as the even number above it"
                : "majority writes and index builds would wait for a delayed voter";
    return view.reconfig(next, RULE, "Taking the vote of " + view.name(member), why);
  }
}
