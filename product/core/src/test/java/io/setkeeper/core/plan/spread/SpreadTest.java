package io.setkeeper.core.plan.spread;

import static io.setkeeper.core.plan.spread.Placeholder.Role.BLOCKER;
import static io.setkeeper.core.plan.spread.Placeholder.Role.TRIAL;
import static io.setkeeper.core.plan.spread.Placeholder.State.FAILED;
import static io.setkeeper.core.plan.spread.Placeholder.State.PENDING;
import static io.setkeeper.core.plan.spread.Placeholder.State.PLACED;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.spread.Move.Way;
import io.setkeeper.core.plan.spread.Placeholder.Role;
import io.setkeeper.core.plan.spread.Placeholder.State;
import io.setkeeper.core.plan.storage.ReplaceState;
import io.setkeeper.core.plan.storage.ReplaceState.Stage;
import io.setkeeper.core.reconcile.Scene;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Placement;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The primary mongo-0 and mongo-2 share the node a, so mongo-2 is moved. */
class SpreadTest {
  private final List<Placeholder> placeholders = new ArrayList<>();
  private final List<Move> ruledOut = new ArrayList<>();
  private Scene scene = Scene.wholeSetOf(3).onNodes("a", "b", "a");
  private Move move = move(Way.POD);
  private UnaryOperator<Pod> movedPod = it -> it;
  private Optional<String> obstacle = Optional.empty();
  private Stage stage = Stage.NOT_BEGUN;
  private Duration age = Duration.ZERO;
  private boolean isBegun;
  private boolean isWithdrawn;
  private boolean isKubeletSilent;

  @Test
  void aMoveBeginsWhenItsBlockersRunAndThenItsTrialPodHasANode() {
    assertThat(next()).isEqualTo("CREATE_BLOCKERS");
    have(BLOCKER, PLACED, PENDING);
    assertThat(next()).isEqualTo("wait BLOCKERS_STARTING");
    have(BLOCKER, PLACED, PLACED);
    assertThat(next()).isEqualTo("CREATE_TRIALS");
    have(TRIAL, PENDING);
    assertThat(next()).isEqualTo("wait TRIALS_PENDING");
    have(TRIAL, PLACED);
    assertThat(next()).isEqualTo("BEGIN");
  }

  @Test
  void aBlockerThatDoesNotStartHaltsThePlan() {
    age = Duration.ofMinutes(3);
    have(BLOCKER, PLACED, PENDING);
    assertThat(next()).isEqualTo("halt BLOCKER_FAILED");
  }

  @Test
  void anIncompleteSetOfBlockersIsDeleted() {
    have(BLOCKER, PLACED);
    assertThat(next()).isEqualTo("DELETE_PLACEHOLDERS");
  }

  @Test
  void withoutRoomEachWayIsRuledOutAndThePlanFinishes() {
    have(BLOCKER, PLACED, PLACED);
    have(TRIAL, FAILED);
    assertThat(next()).isEqualTo("RULE_OUT");
    ruledOut.add(move);
    assertThat(next()).isEqualTo("DELETE_PLACEHOLDERS");
    placeholders.clear();
    assertThat(state().candidates()).containsExactly(move(Way.VOLUME));
    ruledOut.add(move(Way.VOLUME));
    assertThat(next()).isEqualTo("finished");
  }

  @Test
  void anAutoscalerIsNotAwaitedForever() {
    age = Duration.ofMinutes(8);
    have(BLOCKER, PLACED, PLACED);
    have(TRIAL, PENDING);
    assertThat(next()).isEqualTo("RULE_OUT");
  }

  @Test
  void anUnhealthySetLosesItsPlaceholdersBeforeItIsAwaited() {
    obstacle = Optional.of("mongo-1 is DOWN");
    reserve();
    assertThat(next()).isEqualTo("DELETE_PLACEHOLDERS");
    placeholders.clear();
    assertThat(next()).isEqualTo("wait SET_NOT_HEALTHY");
  }

  @Test
  void theBlockersStayUntilTheNewPodHasANode() {
    begin(Way.POD);
    assertThat(next()).isEqualTo("DELETE_POD");
    movedPod = it -> it.ending(Duration.ofSeconds(30));
    assertThat(next()).isEqualTo("DELETE_TRIALS");
    have(TRIAL);
    assertThat(next()).isEqualTo("wait POD_MOVING");
    recreateOn(Placement.UNKNOWN);
    assertThat(next()).isEqualTo("wait POD_MOVING");
    recreateOn(Placement.on("c"));
    assertThat(next()).isEqualTo("DELETE_PLACEHOLDERS");
    placeholders.clear();
    assertThat(next()).isEqualTo("END");
  }

  @Test
  void aNewPodThatFindsNoNodeMayReturn() {
    begin(Way.POD);
    have(TRIAL);
    recreateOn(Placement.UNKNOWN);
    age = Duration.ofMinutes(4);
    assertThat(next()).isEqualTo("DELETE_PLACEHOLDERS");
  }

  @ParameterizedTest
  @EnumSource(names = {"POD", "VOLUME"})
  void aMoveIsCancelledInAnUnhealthySet(Way way) {
    begin(way);
    obstacle = Optional.of("mongo-1 is DOWN");
    assertThat(next()).isEqualTo("CANCEL");
  }

  @ParameterizedTest
  @EnumSource(names = {"POD", "VOLUME"})
  void aMoveIsCancelledWhenABlockerHasEnded(Way way) {
    begin(way);
    have(BLOCKER, PLACED, FAILED);
    assertThat(next()).isEqualTo("CANCEL");
  }

  @ParameterizedTest
  @EnumSource(names = {"POD", "VOLUME"})
  void aMoveIsCancelledWhenItsPlaceholdersExpireSoon(Way way) {
    age = Placeholder.LIFETIME.minusMinutes(4);
    begin(way);
    assertThat(next()).isEqualTo("CANCEL");
  }

  @ParameterizedTest
  @EnumSource(names = {"POD", "VOLUME"})
  void aMoveIsCancelledWhenTheOwnerNoLongerAllowsIt(Way way) {
    begin(way);
    isWithdrawn = true;
    assertThat(next()).isEqualTo("CANCEL");
  }

  @ParameterizedTest
  @EnumSource(names = {"POD", "VOLUME"})
  void aMoveIsCancelledWhenAnotherPodHasLeftTheNodeMeanwhile(Way way) {
    begin(way);
    scene.onNodes("d", "b", "a");
    assertThat(next()).isEqualTo("CANCEL");
  }

  @ParameterizedTest
  @EnumSource(names = {"POD", "VOLUME"})
  void theMoveOfAMemberThatWasScaledDownEnds(Way way) {
    begin(way);
    have(TRIAL);
    stage = Stage.RENEWED;
    scene.replicas(2).withoutPod(2);
    assertThat(next()).isEqualTo("END");
  }

  @Test
  void aScaledDownMemberStaysWithoutAVoteUntilItsDeletedVolumeIsGone() {
    begin(Way.VOLUME);
    have(TRIAL);
    stage = Stage.DELETED;
    scene.replicas(2);
    assertThat(next()).isEqualTo("REPLACE");
  }

  @Test
  void aReplacementContinuesWhileItsVoteIsTakenAndEndsAfterItsLastStep() {
    begin(Way.VOLUME);
    assertThat(next()).isEqualTo("REPLACE");
    stage = Stage.BEGUN;
    obstacle = Optional.of("the config is not committed");
    assertThat(next()).isEqualTo("REPLACE");
    stage = Stage.DELETED;
    assertThat(next()).as("the room is held while the old pod terminates").isEqualTo("REPLACE");
    recreateOn(Placement.UNKNOWN);
    assertThat(next()).isEqualTo("DELETE_TRIALS");
    placeholders.clear();
    recreateOn(Placement.on("c"));
    stage = Stage.RENEWED;
    assertThat(next()).isEqualTo("REPLACE");
    stage = Stage.NOT_BEGUN;
    assertThat(next()).isEqualTo("END");
  }

  @Test
  void aSilentNodeCancelsAReplacementOrHaltsItAfterTheDeletion() {
    begin(Way.VOLUME);
    isKubeletSilent = true;
    stage = Stage.BEGUN;
    assertThat(next()).isEqualTo("CANCEL");
    stage = Stage.DELETED;
    have(TRIAL);
    assertThat(next()).isEqualTo("halt NODE_SILENT");
  }

  @Test
  void aVoteMovesWithoutPlaceholders() {
    scene = fourMembers(1, 0);
    assertThat(next()).isEqualTo("BEGIN");
    move = move(Way.VOTE);
    isBegun = true;
    assertThat(next()).isEqualTo("wait VOTE_MOVING");
    scene = fourMembers(0, 1);
    assertThat(next()).isEqualTo("END");
  }

  @Test
  void aVoteThatNobodyTakesIsReturned() {
    scene = fourMembers(1, 0);
    move = move(Way.VOTE);
    isBegun = true;
    scene = fourMembers(0, 0);
    obstacle = Optional.of("mongo-3 is DOWN");
    assertThat(next()).isEqualTo("wait VOTE_MOVING");
    age = Duration.ofMinutes(2);
    assertThat(next()).isEqualTo("CANCEL");
  }

  private static Scene fourMembers(int votesOf2, int votesOf3) {
    return Scene.wholeSetOf(2)
        .replicas(4)
        .pod(2)
        .member(Member.voter(2, Scene.host(2)).with(votesOf2, votesOf2))
        .pod(3)
        .member(Member.voter(3, Scene.host(3)).with(votesOf3, votesOf3))
        .onNodes("a", "b", "a", "c");
  }

  private Move move(Way way) {
    return new Moves(scene.snapshot(), Set.of())
        .all().stream().filter(it -> it.way() == way).findFirst().orElseThrow();
  }

  private void have(Role role, State... states) {
    placeholders.removeIf(it -> it.role() == role);
    for (State state : states) {
      placeholders.add(new Placeholder(Optional.of(move), role, state, age));
    }
  }

  private void reserve() {
    have(BLOCKER, PLACED, PLACED);
    have(TRIAL, PLACED);
  }

  private void begin(Way way) {
    move = move(way);
    reserve();
    isBegun = true;
  }

  private void recreateOn(Placement placement) {
    movedPod = it -> it.withUid("new").withPlacement(placement);
  }

  private SpreadState state() {
    Snapshot before = scene.snapshot();
    Snapshot now =
        before.withPods(
            before.pods().stream().map(it -> it.ordinal() == 2 ? movedPod.apply(it) : it).toList());
    if (!isBegun) {
      return new SpreadState(now, Optional.empty(), placeholders, Set.of(), ruledOut);
    }
    Set<Integer> held = stage == Stage.NOT_BEGUN ? Set.of() : Set.of(2);
    Optional<ReplaceState> replacement =
        Optional.of(
                new ReplaceState(now, 2, "mongo-2", stage, held, isKubeletSilent, Duration.ZERO))
            .filter(_ -> move.way() == Way.VOLUME);
    boolean hasOldVolume = stage == Stage.NOT_BEGUN || stage == Stage.BEGUN;
    SpreadState.Begun begun =
        new SpreadState.Begun(move, age, isWithdrawn, age, replacement, hasOldVolume);
    return new SpreadState(now, Optional.of(begun), placeholders, Set.of("mongo-2"), ruledOut);
  }

  private String next() {
    SetState set = new SetState(Optional.empty(), Optional.empty(), obstacle);
    Next<SpreadStep> next = Spread.next(set, state());
    return switch (next) {
      case Next.Do<SpreadStep>(SpreadStep step) -> step.change().name();
      case Next.Wait<SpreadStep>(var why) -> "wait " + why.code().name();
      case Next.Halt<SpreadStep>(var why) -> "halt " + why.code().name();
      case Next.Finished<SpreadStep> _ -> "finished";
      case Next.Refuse<SpreadStep> _, Next.DeletePod<SpreadStep> _ -> next.toString();
    };
  }
}
