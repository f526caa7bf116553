package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.Comparator;
import java.util.Optional;

/**
 * The rule that takes the vote of a member whose volume was emptied, until it has caught up again:
 *
 * <pre>
 *   {0* 1 2}, the volume of 2 is emptied → {0* 1 | 2}
 * </pre>
 *
 * <p>Why: an empty member votes while it syncs, for any candidate that asks first, because it has
 * nothing to compare with. Say that 0 and 2 have acknowledged a write, and 1 lags. The volume of 2
 * is emptied, the primary 0 dies, and 2 helps to elect 1. The write is lost, although only one
 * machine failed at a time. Without the vote of 2, the lagging member 1 has no majority, and the
 * set waits for 0, which has the write.
 *
 * <p>Why this is safe: it is one voting change on a committed config. It happens only if the
 * remaining voters are a healthy majority ({@link ReconfigPreconditions}). Otherwise it waits,
 * because this vote may be the one that keeps the set writable.
 *
 * <p>A member that has just started with its data looks empty to the primary until the next
 * heartbeat. So the member itself is asked. It has data if it is past its initial sync.
 *
 * <p>A member that is to be seeded has no mongod yet. Its request shows that its volume is empty
 * ({@link SeedAdmission}).
 *
 * <p>{@link Promotion} gives the vote back. So it is taken only from members whose votes {@link
 * Promotion} manages: a member that a person configured keeps what it has. A member that was scaled
 * down loses its vote too, because others may be removed before it.
 */
final class WipedVoters {
  private static final String RULE = "no-vote-without-data";

  private WipedVoters() {}

  static Optional<Decision> decide(PrimaryView view) {
    return view.config().voters().stream()
        .filter(member -> VoteAssignment.isManaged(view, member) || view.isScaledDown(member))
        .filter(view::isWiped)
        // A member that only reports itself as empty may have data again by now, so it comes last.
        .max(Comparator.comparing(view::isSeenEmpty, Boolean::compare).thenComparingInt(Member::id))
        // The next heartbeat shows it as it is. Until then, ReconfigPreconditions allows no change.
        .filter(member -> !view.reportsData(member))
        .map(member -> takeVote(view, member));
  }

  private static Decision takeVote(PrimaryView view, Member member) {
    ReplicaSetConfig next = view.config().change(member.id(), m -> m.with(0, 0));
    return view.reconfig(
        next,
        RULE,
        "Taking the vote of %s until it has caught up".formatted(view.name(member)),
        "its volume is empty, and its vote could help to elect a member that lacks acknowledged writes");
  }
}
