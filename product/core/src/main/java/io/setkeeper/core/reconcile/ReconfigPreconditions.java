package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The conditions that every reconfig must meet, whichever rule makes it.
 *
 * <ul>
 *   <li><em>A healthy majority.</em> The data-bearing voters that are known to be healthy are a
 *       majority of the new config. So the change itself can't cost the set its primary, and the
 *       new config can be committed. A change that fails this waits until the unhealthy member
 *       comes back, or a person gives it up.
 *   <li><em>No other vote changes beside a voter without data.</em> A voter whose volume was
 *       emptied votes for any candidate that asks first ({@link WipedVoters}). No other vote
 *       changes until its vote has been taken. If the sidecar does not manage that vote, because a
 *       person configured the member or its annotation can't be read, no other vote changes until
 *       the member has synced.
 *   <li><em>The same default write concern</em>: {@link ImplicitWriteConcern}.
 * </ul>
 */
public final class ReconfigPreconditions {
  private ReconfigPreconditions() {}

  /** The decision itself, or the reason why it has to wait. */
  static Decision check(PrimaryView view, Decision decision) {
    if (!(decision instanceof Decision.Act(Action.Reconfig(var from, var to), Reason reason))) {
      return decision;
    }
    Optional<Decision> refusal = ImplicitWriteConcern.refusal(view, from, to, reason);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    Optional<Member> empty = emptyVoter(view, to);
    if (empty.isPresent()) {
      return new Decision.Wait(
          Reason.of(
              reason.rule(),
              "Postponed: " + reason.what(),
              "%s votes but has no data yet, and no other vote changes until it has synced"
                  .formatted(view.name(empty.get()))));
    }
    Quorum after = view.quorumOf(to);
    return after.isMet()
        ? decision
        : new Decision.Wait(
            Reason.of(
                    reason.rule(),
                    "Postponed: " + reason.what(),
                    "%s; but the remaining voters would not be a healthy majority; %s"
                        .formatted(reason.why(), whatHelps(view)))
                .with(view.quorum(), after));
  }

  /**
   * A voter without data that blocks the change: the new config changes another vote and keeps this
   * one, although the others are a healthy majority without it.
   */
  private static Optional<Member> emptyVoter(PrimaryView view, ReplicaSetConfig to) {
    List<Member> empty = view.config().voters().stream().filter(view::isWiped).toList();
    Set<Integer> changed = changedVotes(view.config(), to);
    boolean takesOne = empty.stream().anyMatch(m -> changed.equals(Set.of(m.id())));
    return changed.isEmpty() || takesOne
        ? Optional.empty()
        : empty.stream()
            .filter(m -> view.quorumOf(view.config().change(m.id(), it -> it.with(0, 0))).isMet())
            .findFirst();
  }

  private static Set<Integer> changedVotes(ReplicaSetConfig from, ReplicaSetConfig to) {
    Set<Integer> before = from.voters().stream().map(Member::id).collect(Collectors.toSet());
    Set<Integer> after = to.voters().stream().map(Member::id).collect(Collectors.toSet());
    Set<Integer> changed = new HashSet<>(before);
    changed.addAll(after);
    changed.removeIf(id -> before.contains(id) && after.contains(id));
    return changed;
  }

  /**
   * What lets the change continue: unhealthy data-bearing voters that come back, or arbiters that
   * are removed.
   */
  private static String whatHelps(PrimaryView view) {
    List<Member> unavailable =
        view.config().voters().stream()
            .filter(m -> !m.arbiterOnly() && !view.isCounted(m))
            .toList();
    if (unavailable.isEmpty() && view.config().voters().stream().noneMatch(Member::arbiterOnly)) {
      return "it continues when more voters are healthy";
    }
    return unavailable.isEmpty()
        ? ("all data-bearing voters are healthy, but arbiters acknowledge no writes: first"
                + " request the removal of an arbiter, with %s=HOST:PORT (if it is a pod, its own"
                + " annotation must no longer make it an arbiter)")
            .formatted(Annotations.REMOVE_MEMBERS)
        : unavailable.stream()
            .map(m -> MemberNames.of(view.snapshot(), m) + howToHaveItBack(view, m))
            .collect(
                Collectors.joining(
                    ", ", "it continues when more of these members are healthy: ", ""));
  }

  private static String howToHaveItBack(PrimaryView view, Member member) {
    if (view.isBeingReplaced(member)) {
      return " (its pod is being replaced)";
    }
    boolean isGone = view.isScaledDown(member) && view.snapshot().pod(member.host()).isEmpty();
    return isGone
        ? " (its pod terminated before the member was removed: scale up to bring it back)"
        : "";
  }
}
