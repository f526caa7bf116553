package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.stream.Collectors;

/**
 * The rule that reserves an {@code _id} in the state ConfigMap before a config has it.
 *
 * <p>Why: no {@code _id} may be used twice. MongoDB's safety rules don't see a change of voters if
 * one member is removed and another is added under the same {@code _id}. A primary's view of the
 * {@code _id}s in use can be out of date: it may have been cut off, or suspended between its
 * snapshot and its action, while another primary continued. So it reserves the {@code _id}s that it
 * needs, by compare-and-set, for a reconfig of the config version that it has, in the term in which
 * it was elected. No other primary has that term. The primary that comes second finds that its
 * write is refused, or that the {@code _id}s of the other one are taken, whether they were used or
 * not.
 *
 * <p>Two sidecars that act for the same primary of a source share one reservation. Their reconfigs
 * have the same version, so mongod accepts only one of them.
 */
public final class MemberIdReservation {
  private static final String RULE = "record-first";

  private MemberIdReservation() {}

  /**
   * The reservation that must come before a decision that assigns new {@code _id}s, or else the
   * decision itself.
   */
  static Decision reserveBefore(PrimaryView view, Decision decision) {
    if (!(decision instanceof Decision.Act(Action.Reconfig(var from, var to), var reason))
        || !assignsIds(from, to)
        || !(view.snapshot().record() instanceof PersistedState.Initiated record)
        || record.allows(to.highestId(), view.reservationBase())) {
      return decision;
    }
    return view.wanted().fresh()
        ? reserve(view, record, from, to)
        : new Decision.ReadAgain(
            Reason.of(
                RULE,
                "Reading everything again before members are added",
                "the cached size of the set and the cached highest _id may be out of date"));
  }

  /** Whether this write reserves {@code _id}s. */
  public static boolean isReservation(Action.WriteRecord write) {
    return write.from() instanceof PersistedState.Initiated from
        && write.to() instanceof PersistedState.Initiated to
        && to.reserved().isPresent()
        && !to.reserved().equals(from.reserved());
  }

  private static boolean assignsIds(ReplicaSetConfig from, ReplicaSetConfig to) {
    return to.members().stream().map(Member::id).anyMatch(id -> from.member(id).isEmpty());
  }

  private static Decision reserve(
      PrimaryView view,
      PersistedState.Initiated record,
      ReplicaSetConfig from,
      ReplicaSetConfig to) {
    String newcomers =
        to.members().stream()
            .filter(member -> from.member(member.id()).isEmpty())
            .map(member -> MemberNames.of(view.snapshot(), member))
            .collect(Collectors.joining(", "));
    return new Decision.Act(
        new Action.WriteRecord(
            record, record.reserving(to.highestId(), view.reservationBase()).havingCommitted(from)),
        Reason.of(
            RULE,
            "Reserving _ids up to %d".formatted(to.highestId()),
            "new members come next (%s), and no _id is ever used twice".formatted(newcomers)));
  }
}
