package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Plural;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rule that removes the members that were scaled down, and those that a person ordered to be
 * removed. No other member is ever removed:
 *
 * <pre>
 *   {0* 1 2 3 4} - 4 → {0* 1 2 3}
 * </pre>
 *
 * <p>Why this is safe:
 *
 * <ul>
 *   <li>{@code spec.replicas} is read from the API server itself for this decision. A StatefulSet
 *       that is absent, is being deleted or is scaled to 0 removes no member. A member that does
 *       not answer is unhealthy, not gone.
 *   <li>One member is removed at a time, the highest ordinal first, from a committed config. So old
 *       and new majorities share a member ({@link ConfigCommitment}).
 *   <li>A member is removed only if the remaining healthy voters are a majority of the new config
 *       ({@link ReconfigPreconditions}). So a removal never costs the set its primary. If the
 *       highest ordinal has to wait for that, the next member that can be removed goes first. When
 *       an unhealthy voter is removed, fewer healthy ones are a majority.
 *   <li>A primary that was scaled down steps down first, and the next primary's sidecar removes it:
 *       see {@link ElectableSecondaries}.
 * </ul>
 */
final class MemberRemoval {
  private static final String RULE = "remove-what-was-scaled-away";

  private MemberRemoval() {}

  static Optional<Decision> decide(PrimaryView view) {
    List<Member> surplus = surplus(view);
    if (surplus.isEmpty()) {
      return Optional.empty();
    }
    if (!view.wanted().fresh()) {
      return Optional.of(
          new Decision.ReadAgain(
              Reason.of(
                  RULE,
                  "Reading the StatefulSet again before a member is removed",
                  "the cached copy may be out of date")));
    }
    return view.isSelf(surplus.getFirst())
        ? switchOver(view, surplus)
        : Optional.of(removeOne(view, surplus));
  }

  /** The members to remove, in the order of their removal. */
  private static List<Member> surplus(PrimaryView view) {
    Stream<Member> ordered = view.config().members().stream().filter(view::isRemovalOrdered);
    Stream<Member> scaledDown = view.podMembers().reversed().stream().filter(view::isScaledDown);
    return Stream.concat(ordered, scaledDown).toList();
  }

  private static Optional<Decision> switchOver(PrimaryView view, List<Member> surplus) {
    Optional<Decision> next =
        ElectableSecondaries.switchOver(
            view, RULE, "this member is to be removed", why(view, surplus.getFirst()));
    // Without a successor, the other rules add one and give it a vote, if there is a vote left.
    boolean noVoteIsLeft = view.config().voters().size() >= Policy.MAX_VOTERS;
    return next.isEmpty() && noVoteIsLeft && surplus.size() > 1
        ? Optional.of(removeOne(view, surplus))
        : next;
  }

  private static Decision removeOne(PrimaryView view, List<Member> surplus) {
    List<Decision> removals =
        surplus.stream().filter(m -> !view.isSelf(m)).map(m -> remove(view, m)).toList();
    return removals.stream()
        .filter(removal -> ReconfigPreconditions.check(view, removal) instanceof Decision.Act)
        .findFirst()
        .orElse(removals.getFirst());
  }

  private static Decision remove(PrimaryView view, Member member) {
    ReplicaSetConfig next = view.config().without(m -> m.id() == member.id());
    return view.reconfig(next, RULE, "Removing " + view.name(member), why(view, member));
  }

  private static String why(PrimaryView view, Member member) {
    return view.isScaledDown(member)
        ? "the StatefulSet wants %s, without %s"
            .formatted(Plural.of(view.wanted().size(), "member"), view.name(member))
        : "the annotation " + Annotations.REMOVE_MEMBERS + " names it";
  }
}
