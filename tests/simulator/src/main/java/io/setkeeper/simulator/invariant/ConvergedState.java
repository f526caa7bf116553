package io.setkeeper.simulator.invariant;

import io.setkeeper.core.state.AnnotatedSettings;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.StatefulSetView;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;

/**
 * The state that a set reaches when nothing disturbs it any more: the wanted size, one primary, all
 * other members SECONDARY (or ARBITER), no setting that its annotation has lost, a committed
 * config, and an odd number of votes (two members have two).
 */
public final class ConvergedState {
  private static final int MOST_VOTES = 7;

  private ConvergedState() {}

  /**
   * The first thing that the set lacks; empty if it is whole.
   *
   * @param primary what the mongod of the writable primary answers
   * @param hostOf the final host of each wanted ordinal's pod
   */
  public static Optional<String> lacks(
      StatefulSetView.Known wanted, Mongod.InSet primary, IntFunction<HostPort> hostOf) {
    return members(wanted, primary, hostOf)
        .or(() -> states(primary))
        .or(() -> votes(wanted, primary))
        .or(() ->
            primary.committed()
                ? Optional.empty()
                : Optional.of("config %s is not committed".formatted(primary.config().version())));
  }

  private static Optional<String> members(
      StatefulSetView.Known wanted, Mongod.InSet primary, IntFunction<HostPort> hostOf) {
    int end = wanted.firstOrdinal() + wanted.size();
    for (int ordinal = wanted.firstOrdinal(); ordinal < end; ordinal++) {
      HostPort host = hostOf.apply(ordinal);
      boolean isArbiter = wanted.annotations().member(ordinal).arbiter();
      if (primary.config().member(host).isEmpty()
          && !(isArbiter && isOneArbiterTooMany(primary.config()))) {
        return Optional.of(host + " is not a member");
      }
    }
    for (Member member : primary.config().members()) {
      OptionalInt ordinal = wanted.ordinalOf(member.host());
      if (ordinal.isPresent() && !wanted.wants(ordinal.getAsInt())) {
        return Optional.of(member.host() + " was scaled down and is still a member");
      }
      if (ordinal.isPresent() && hasLeftovers(wanted.annotations(), ordinal.getAsInt(), member)) {
        return Optional.of(member.host() + " still has a setting that its annotation has lost");
      }
      if (ordinal.isPresent() && member.voting() && isDelayedOnly(wanted, ordinal.getAsInt())) {
        return Optional.of(member.host() + " is delayed and still votes");
      }
    }
    return Optional.empty();
  }

  /** Whether the annotation asks for a delay, and not for a vote. */
  private static boolean isDelayedOnly(StatefulSetView.Known wanted, int ordinal) {
    MemberSpec desired = wanted.annotations().member(ordinal);
    return desired.delaySecs().orElse(0) > 0 && desired.votes().orElse(0) == 0;
  }

  private static boolean hasLeftovers(AnnotationSpec annotations, int ordinal, Member member) {
    return annotations.isKnown(ordinal)
        && AnnotatedSettings.of(member).hasLeftovers(annotations.member(ordinal));
  }

  /**
   * Whether one more arbiter would leave the members with data without a majority of the votes. No
   * reconfig may do that, so the arbiter waits.
   */
  private static boolean isOneArbiterTooMany(ReplicaSetConfig config) {
    long withData = config.voters().stream().filter(m -> !m.arbiterOnly()).count();
    int votes = config.voters().size() + 1;
    return withData < votes / 2 + 1;
  }

  private static Optional<String> states(Mongod.InSet primary) {
    if (!primary.writable()) {
      return Optional.of("there is no writable primary");
    }
    for (Member member : primary.config().members()) {
      MemberState state =
          primary
              .peer(member.id())
              .filter(PeerView::healthy)
              .map(PeerView::state)
              .orElse(MemberState.DOWN);
      MemberState right =
          member.id() == primary.selfId()
              ? MemberState.PRIMARY
              : member.arbiterOnly() ? MemberState.ARBITER : MemberState.SECONDARY;
      if (state != right) {
        return Optional.of("%s is %s".formatted(member.host(), state));
      }
    }
    return Optional.empty();
  }

  private static Optional<String> votes(StatefulSetView.Known wanted, Mongod.InSet primary) {
    List<Member> members = primary.config().members();
    int voters = primary.config().voters().size();
    int able = (int) members.stream().filter(m -> m.voting() || mayVote(wanted, m)).count();
    int right = able <= 2 ? able : Math.min(MOST_VOTES, able - (1 - able % 2));
    return voters == right
        ? Optional.empty()
        : Optional.of("%d of %d members vote, not %d".formatted(voters, members.size(), right));
  }

  /**
   * Whether the member should vote. A member that a person made hidden or delayed, or that an
   * annotation leaves without a vote, need not.
   */
  private static boolean mayVote(StatefulSetView.Known wanted, Member member) {
    OptionalInt ordinal = wanted.ordinalOf(member.host());
    MemberSpec desired =
        ordinal.isPresent() ? wanted.annotations().member(ordinal.getAsInt()) : MemberSpec.NONE;
    return ordinal.isPresent()
        && desired.votes().orElse(1) > 0
        && !member.hidden()
        && member.delaySecs() == 0;
  }
}
