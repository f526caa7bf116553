package io.setkeeper.manifests.model;

import static java.util.stream.Collectors.joining;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.reconcile.VoteAssignment;
import io.setkeeper.core.state.Member;
import io.setkeeper.manifests.CheckCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * What the delayed members of a set do to its majority, for {@code check} and {@code status}.
 *
 * @param seats the members of the set
 */
public record DelayedMembers(List<Seat> seats) {
  private static final String PAGE = "docs/operate/hidden-members.md#votes";

  /**
   * A member.
   *
   * @param annotation the key of its annotation; empty if it is not a pod of the set
   * @param mayVote for a delayed member, whether it does; for another, whether it can get a vote
   */
  public record Seat(String name, Optional<String> annotation, long delay, boolean mayVote) {
    /** A pod, as its annotation declares it. */
    static Seat declared(JsonNode statefulSet, int ordinal) {
      DeclaredMember it = DeclaredMember.of(statefulSet, ordinal);
      return new Seat(
          it.pod(), Optional.of(Annotations.MEMBER + ordinal), it.delay(), it.mayVote());
    }

    /** A member of a running set, with its ordinal if it is a pod. */
    public static Seat of(JsonNode statefulSet, Member member, Optional<Integer> ordinal) {
      Optional<Seat> pod = ordinal.map(it -> declared(statefulSet, it));
      return new Seat(
          pod.map(Seat::name).orElse(member.host().toString()),
          pod.flatMap(Seat::annotation),
          member.delaySecs(),
          member.voting() || (member.delaySecs() == 0 && pod.filter(Seat::mayVote).isPresent()));
    }
  }

  /** The members that a StatefulSet declares. */
  public static DelayedMembers declaredBy(JsonNode statefulSet) {
    StatefulSetObject set = new StatefulSetObject(statefulSet);
    return new DelayedMembers(
        IntStream.range(set.firstOrdinal(), set.firstOrdinal() + Math.min(set.replicas(), 50))
            .mapToObj(it -> Seat.declared(statefulSet, it))
            .toList());
  }

  /** The warning about a delayed voter, or else about too few other voters. */
  public Optional<Diagnostic> warning() {
    List<Seat> delayed = seats.stream().filter(it -> it.delay() > 0).toList();
    List<Seat> voting = delayed.stream().filter(Seat::mayVote).toList();
    int others = (int) seats.stream().filter(it -> it.delay() <= 0 && it.mayVote()).count();
    if (!voting.isEmpty()) {
      return Optional.of(voterWarning(voting, others));
    }
    if (delayed.isEmpty() || others >= 3) {
      return Optional.empty();
    }
    return Optional.of(
        CheckCode.DELAYED_MEMBER.warning(
            "%s is delayed and has no vote, which leaves %d of %d members to vote, so one failure stops all writes"
                .formatted(delayed.getFirst().name(), others, seats.size()),
            "Raise the replicas by %d, or remove the delay: %s".formatted(3 - others, PAGE)));
  }

  private static Diagnostic voterWarning(List<Seat> voting, int others) {
    Seat first = voting.getFirst();
    int votes = VoteAssignment.wanted(others + voting.size());
    int prompt = votes - voting.size();
    int spare = prompt - (votes / 2 + 1);
    return CheckCode.DELAYED_VOTER.warning(
        "%s votes although it is delayed by %d s%s. Index builds wait for the delay, and so do majority writes%s"
            .formatted(
                first.name(),
                first.delay(),
                prompt < VoteAssignment.wanted(others)
                    ? ", and takes an ordinary member's vote"
                    : "",
                spare < 0
                    ? ""
                    : " once "
                        + (spare + 1)
                        + " of the other voters "
                        + (spare == 0 ? "is" : "are")
                        + " down"),
        "%s%s: %s"
            .formatted(
                first.annotation().isPresent()
                    ? voting.stream()
                        .flatMap(it -> it.annotation().stream())
                        .collect(joining(" and ", "Set \"votes\": 0 in the annotation ", ""))
                    : "Set its votes to 0 with rs.reconfig()",
                others < 3 ? ", and raise the replicas by " + (3 - others) : "",
                PAGE));
  }
}
