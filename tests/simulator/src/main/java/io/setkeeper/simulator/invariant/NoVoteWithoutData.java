package io.setkeeper.simulator.invariant;

import io.setkeeper.core.invariant.HealthyMajority;
import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A member without data has no influence on who votes.
 *
 * <ul>
 *   <li>A member that is known to be empty gets no vote.
 *   <li>While a voter is known to be empty, the only change of a vote is the one that takes its
 *       vote, if the remaining voters are a healthy majority ({@link HealthyMajority}). With its
 *       vote, an empty member helps any candidate that asks first.
 *   <li>A reconfig that changes no vote (a rename, a new member, another attribute) may come first.
 *       It may be needed to find out which pod the empty member is.
 * </ul>
 */
public final class NoVoteWithoutData {
  private static final String NAME = "no-vote-without-data";

  private NoVoteWithoutData() {}

  /** Checks the request for a reconfig without force, as this member sees the set. */
  public static Optional<Violation> asked(ReplicaSetConfig to, Mongod.InSet seenBy) {
    ReplicaSetConfig from = seenBy.config();
    if (voterIds(from).equals(voterIds(to))) {
      return Optional.empty();
    }
    Optional<Member> given =
        to.voters().stream()
            .filter(m -> isEmpty(m, seenBy))
            .filter(m -> from.member(m.id()).filter(Member::voting).isEmpty())
            .findFirst();
    if (given.isPresent()) {
      return given.map(m -> new Violation(NAME, m.host() + " is empty and gets a vote"));
    }
    List<Member> empty = from.voters().stream().filter(m -> isEmpty(m, seenBy)).toList();
    boolean takesOne = empty.stream().anyMatch(m -> to.voters().equals(without(from, m).voters()));
    return takesOne
        ? Optional.empty()
        : empty.stream()
            .filter(m -> to.member(m.id()).filter(Member::voting).isPresent())
            .filter(m -> HealthyMajority.asked(without(from, m), seenBy).isEmpty())
            .findFirst()
            .map(m ->
                new Violation(NAME, m.host() + " is empty and keeps its vote in the next config"));
  }

  private static Set<Integer> voterIds(ReplicaSetConfig config) {
    return config.voters().stream().map(Member::id).collect(Collectors.toSet());
  }

  private static ReplicaSetConfig without(ReplicaSetConfig config, Member voter) {
    return config.change(voter.id(), m -> m.with(0, 0));
  }

  private static boolean isEmpty(Member member, Mongod.InSet seenBy) {
    return !member.arbiterOnly()
        && seenBy.peer(member.id()).filter(PeerView::healthy).filter(PeerView::isEmpty).isPresent();
  }
}
