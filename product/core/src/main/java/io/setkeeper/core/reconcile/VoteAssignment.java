package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.state.AnnotatedSettings;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.Comparator;
import java.util.List;

/**
 * The assignment of votes: how many members vote, and which.
 *
 * <p>An even number of votes tolerates no more failures than the odd number below it, and needs one
 * more voter for a majority. So four members have three votes, and six have five. Two members both
 * vote, so that a majority write is on both. MongoDB allows seven votes.
 *
 * <p>A delayed member votes only if its annotation says so. It acknowledges a write only after its
 * delay, so its vote raises the majority without helping to reach it. Three members of which one is
 * delayed thus have two votes, like two members.
 */
public final class VoteAssignment {
  private VoteAssignment() {}

  /** The number of votes for this number of members that could vote. */
  public static int wanted(int members) {
    if (members <= 2) {
      return members;
    }
    int odd = members % 2 == 0 ? members - 1 : members;
    return Math.min(odd, Policy.MAX_VOTERS);
  }

  /**
   * The members that should vote, so that the whole set has the wanted number of votes.
   *
   * <p>First come members that an annotation gives a vote, then the primary, then members that
   * already vote (so a vote does not move without need), then the lowest ordinals. Members that
   * were scaled down don't count: their votes are removed with them, and a member that stays may be
   * needed to take over from them. The same holds for the members of a migration's source.
   *
   * @param candidates members of the StatefulSet, by ordinal
   */
  static List<Member> holders(PrimaryView view, List<Member> candidates) {
    List<Member> willing = candidates.stream().filter(m -> mayVote(view, m)).toList();
    long others =
        view.config().voters().stream()
            .filter(m -> !isManaged(view, m) && !view.isScaledDown(m))
            .filter(m -> !view.sourceMembers().contains(m))
            .count();
    long votes = wanted((int) (willing.size() + others)) - others;
    return willing.stream()
        .sorted(
            Comparator.comparing((Member m) -> settings(view, m).votes().isEmpty())
                .thenComparing(m -> !view.isSelf(m))
                .thenComparing(m -> !m.voting()))
        .limit(Math.max(0, votes))
        .toList();
  }

  /**
   * Whether a member that should vote does not. Then any member without a vote may get one,
   * depending on which are ready. Otherwise none does.
   */
  public static boolean isVoteDue(Snapshot snapshot, Mongod.InSet primary) {
    ReplicaSetConfig config = primary.config();
    if (config.voters().size() == config.members().size()
        || !(snapshot.statefulSet() instanceof StatefulSetView.Known set)) {
      return false;
    }
    PrimaryView view = new PrimaryView(snapshot, set, primary, Policy.of(config.setName()));
    return !holders(view, managed(view)).stream().allMatch(Member::voting);
  }

  /** Whether the member's settings let it vote. */
  static boolean mayVote(PrimaryView view, Member member) {
    return settings(view, member).votes().orElse(delay(view, member) > 0 ? 0 : 1) > 0;
  }

  /** The delay that the member should have, in seconds. */
  static long delay(PrimaryView view, Member member) {
    return settings(view, member).delaySecs().orElse(member.delaySecs());
  }

  /**
   * Whether the sidecar manages this member's vote. It does so for a wanted pod that has data. The
   * exception is a member that a person has made hidden or delayed in the config itself, without an
   * annotation.
   */
  static boolean isManaged(PrimaryView view, Member member) {
    boolean ordinary = !member.hidden() && member.delaySecs() == 0;
    return view.isWanted(member)
        && !member.arbiterOnly()
        && !member.newlyAdded()
        && view.wanted().annotations().isKnown(view.ordinal(member).orElseThrow())
        && (ordinary || !settings(view, member).equals(MemberSpec.NONE));
  }

  /** The members whose votes the sidecar manages, by ordinal. */
  static List<Member> managed(PrimaryView view) {
    return view.podMembers().stream().filter(m -> isManaged(view, m)).toList();
  }

  /** The settings that the member should have, by its annotation or because one has gone. */
  static MemberSpec settings(PrimaryView view, Member member) {
    return AnnotatedSettings.of(member).with(annotation(view, member));
  }

  /** What the member's annotation says now. */
  static MemberSpec annotation(PrimaryView view, Member member) {
    return view.ordinal(member).isPresent()
        ? view.wanted().annotations().member(view.ordinal(member).getAsInt())
        : MemberSpec.NONE;
  }
}
