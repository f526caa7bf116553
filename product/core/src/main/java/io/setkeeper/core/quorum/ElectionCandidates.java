package io.setkeeper.core.quorum;

import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The members that can be asked to run for election, the best one first. The best is the most
 * up-to-date one, by what the mongods report about themselves: what this sidecar's mongod knows of
 * the others is a heartbeat old. Among equals, the lowest ordinal comes first.
 *
 * @param ranked the members, with the last operation that each one reports as applied
 */
public record ElectionCandidates(List<Candidate> ranked) {
  /** A member that could be elected, with its position in the oplog. */
  record Candidate(Member member, OpTime applied, int ordinal) {}

  private static final Comparator<Candidate> MOST_UP_TO_DATE_FIRST =
      Comparator.comparing(Candidate::applied, Comparator.reverseOrder());

  /**
   * All members that report themselves as SECONDARY.
   *
   * @param last the last primary, which comes after all equally up-to-date members: it may not run
   *     for election for some time
   */
  public static ElectionCandidates of(Snapshot snapshot, Mongod.InSet own, Optional<Member> last) {
    return new ElectionCandidates(
        own.config().members().stream()
            .filter(m -> m.voting() && m.priority() > 0)
            .flatMap(m ->
                answer(snapshot, own, m)
                    .map(applied -> new Candidate(m, applied, ordinal(snapshot, m)))
                    .stream())
            .sorted(
                MOST_UP_TO_DATE_FIRST
                    .thenComparing(candidate -> last.equals(Optional.of(candidate.member())))
                    .thenComparingInt(Candidate::ordinal))
            .toList());
  }

  /** These candidates without this one. */
  public ElectionCandidates without(Member excepted) {
    return new ElectionCandidates(
        ranked.stream().filter(candidate -> !candidate.member().equals(excepted)).toList());
  }

  private static int ordinal(Snapshot snapshot, Member member) {
    return snapshot.pod(member.host()).map(Pod::ordinal).orElse(member.id());
  }

  /**
   * The candidate whose turn it is after this number of lost elections. Equally up-to-date members
   * take turns.
   */
  public Member next(long lost) {
    OpTime latest = ranked.getFirst().applied();
    List<Candidate> equals = ranked.stream().filter(c -> c.applied().equals(latest)).toList();
    return equals.get(Math.floorMod(lost, equals.size())).member();
  }

  /**
   * The last operation that a member reports as applied, if it reports itself as SECONDARY in this
   * set.
   */
  public static Optional<OpTime> answer(Snapshot snapshot, Mongod.InSet own, Member member) {
    if (member.id() == own.selfId()) {
      return Optional.of(own.applied());
    }
    return snapshot
        .otherMember(own, member)
        .filter(in -> in.state() == MemberState.SECONDARY)
        .filter(_ -> snapshot.pod(member.host()).filter(Pod::terminating).isEmpty())
        .map(Mongod.InSet::applied);
  }
}
