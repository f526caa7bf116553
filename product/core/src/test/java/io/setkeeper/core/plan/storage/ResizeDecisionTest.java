package io.setkeeper.core.plan.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.RollOutReason;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ResizeDecisionTest {
  private static final SetState HEALTHY =
      new SetState(Optional.empty(), Optional.empty(), Optional.empty());
  private static final SetState UNHEALTHY =
      new SetState(Optional.empty(), Optional.empty(), Optional.of("db-1 is down"));
  private static final Next<ResizeStep> WAIT =
      new Next.Wait<>(RollOutReason.SET_NOT_HEALTHY.with("db-1 is down"));
  private static final ResizeStep GROW = new ResizeStep.GrowVolume(0);
  private static final ResizeStep TAKE = new ResizeStep.TakeVote(0);
  private static final ResizeStep RENEW = new ResizeStep.RenewVolume(0);

  /** A set whose members have these votes. The other arguments describe its first pod. */
  private static ResizeState state(
      List<Integer> votes, boolean held, int fileSystemPending, int withoutPvc) {
    List<Member> members =
        IntStream.range(0, votes.size())
            .mapToObj(i ->
                new Member(
                    i,
                    new HostPort("db-" + i, 27017),
                    votes.get(i),
                    votes.get(i),
                    false,
                    0,
                    false,
                    false,
                    Map.of()))
            .toList();
    return new ResizeState(
        members,
        List.of(
            new ResizeState.Replica(
                0,
                "db-0",
                Optional.of(members.getFirst()),
                held,
                Duration.ofSeconds(fileSystemPending),
                Duration.ofSeconds(withoutPvc))),
        Optional.empty());
  }

  private static Next<ResizeStep> next(SetState set, ResizeStep step, ResizeState state) {
    return Resize.next(set, List.of(step), state);
  }

  @Test
  void onlyAVolumeGrowsOnASetThatIsNotHealthy() {
    ResizeState state = state(List.of(1, 1, 1), false, 0, 0);

    assertThat(next(UNHEALTHY, GROW, state)).isEqualTo(new Next.Do<>(GROW));
    assertThat(List.of(TAKE, RENEW, new ResizeStep.ReplaceStatefulSet()))
        .extracting(step -> next(UNHEALTHY, step, state))
        .containsOnly(WAIT);
  }

  @Test
  void aPodThatHasLeftTheConfigSinceTheCommandBeganIsRefused() {
    ResizeState.Replica outside =
        new ResizeState.Replica(0, "db-0", Optional.empty(), false, Duration.ZERO, Duration.ZERO);
    List<Member> others = state(List.of(1, 1, 1, 1), false, 0, 0).members().subList(1, 4);

    assertThat(next(HEALTHY, TAKE, new ResizeState(others, List.of(outside), Optional.empty())))
        .isEqualTo(new Next.Refuse<>(ReplacePlanReason.NO_MEMBER.with("db-0")));
  }

  @Test
  void anArbiterThatWasNotKnownWhenTheCommandBeganStopsIt() {
    ResizeState state = state(List.of(1, 1, 1, 1), false, 0, 0);
    Member arbiter = Member.arbiter(4, new HostPort("db-4", 27017));
    List<Member> members = Stream.concat(state.members().stream(), Stream.of(arbiter)).toList();

    assertThat(next(HEALTHY, TAKE, new ResizeState(members, state.replicas(), Optional.empty())))
        .isEqualTo(new Next.Refuse<>(ReplacePlanReason.HAS_ARBITER.with(arbiter.host())));
  }

  @Test
  void aPrimaryWithoutASuccessorStopsThePlanBeforeTheFirstMemberMoves() {
    ResizeStep first = new ResizeStep.TakeVote(1);

    assertThat(Resize.next(HEALTHY, List.of(first, TAKE), withoutSuccessor(false)))
        .isEqualTo(new Next.Refuse<>(ResizeReason.NO_SUCCESSOR.with("db-0")));
    assertThat(next(HEALTHY, first, withoutSuccessor(false))).isEqualTo(new Next.Do<>(first));
  }

  @Test
  void aHeldMemberMayBeTheSuccessorLater() {
    List<ResizeStep> left = List.of(new ResizeStep.TakeVote(1), TAKE);

    assertThat(Resize.next(HEALTHY, left, withoutSuccessor(true)))
        .isEqualTo(new Next.Wait<>(ResizeReason.VOTE_PENDING.with("db-1")));
  }

  /** Only the first member can be primary. */
  private static ResizeState withoutSuccessor(boolean isSecondHeld) {
    ResizeState state = state(List.of(1, 1, 1), false, 0, 0);
    Optional<Member> member = Optional.of(state.members().get(1));
    ResizeState.Replica second =
        new ResizeState.Replica(1, "db-1", member, isSecondHeld, Duration.ZERO, Duration.ZERO);
    return new ResizeState(
        state.members(), List.of(state.replica(0), second), state.replica(0).member());
  }

  @Test
  void aPodIsReplacedForItsFileSystemOnlyAfterAMinuteAndOnAHealthySet() {
    assertThat(next(HEALTHY, GROW, state(List.of(1, 1, 1), false, 59, 0)))
        .isEqualTo(new Next.Do<>(GROW));
    assertThat(next(UNHEALTHY, GROW, state(List.of(1, 1, 1), false, 61, 0)))
        .isEqualTo(new Next.Do<>(GROW));
    assertThat(next(HEALTHY, GROW, state(List.of(1, 1, 1), false, 61, 0)))
        .isEqualTo(new Next.DeletePod<>("db-0"));
  }

  @Test
  void neitherAVoteNorAVolumeIsTakenUnlessTwoOthersVote() {
    Next<ResizeStep> refused = new Next.Refuse<>(ResizeReason.TOO_FEW_VOTERS.with(2L, 3));

    assertThat(next(HEALTHY, TAKE, state(List.of(1, 1, 1), false, 0, 0)))
        .isEqualTo(new Next.Do<>(TAKE));
    assertThat(next(HEALTHY, TAKE, state(List.of(1, 1, 0), false, 0, 0))).isEqualTo(refused);
    assertThat(next(HEALTHY, RENEW, state(List.of(0, 1, 1), true, 0, 0)))
        .isEqualTo(new Next.Do<>(RENEW));
    assertThat(next(HEALTHY, RENEW, state(List.of(0, 1, 0), true, 0, 0))).isEqualTo(refused);
  }

  /** A second order would overwrite the settings that the first one remembers. */
  @Test
  void theRemovalOfAVoteIsRequestedOnlyOnce() {
    assertThat(next(HEALTHY, TAKE, state(List.of(1, 1, 1), true, 0, 0)))
        .isEqualTo(new Next.Wait<>(ResizeReason.VOTE_PENDING.with("db-0")));
  }

  @Test
  void aPodThatGetsNoPvcIsCreatedAgain() {
    ResizeStep last = new ResizeStep.ReturnVote(0);

    assertThat(next(UNHEALTHY, last, state(List.of(0, 1, 1), true, 0, 29))).isEqualTo(WAIT);
    assertThat(next(UNHEALTHY, last, state(List.of(0, 1, 1), true, 0, 31)))
        .isEqualTo(new Next.DeletePod<>("db-0"));
  }
}
