package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.OpTime;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DelayedVotesTest {
  private static final Map<String, String> ANNOTATED = Map.of("setkeeper", "delay");

  /** Two ordinary voters, and a member that is delayed by a minute. */
  private static Scene setWithDelayed(int votes, Map<String, String> tags) {
    return Scene.wholeSetOf(2)
        .replicas(3)
        .pod(2)
        .member(new Member(2, Scene.host(2), votes, 0, false, 60, false, false, tags))
        .highestId(2)
        .sees(2, MemberState.SECONDARY, new OpTime(1, 940, 1));
  }

  @Test
  void aVoterLosesItsVoteBeforeItGetsItsDelay() {
    assertThat(Expect.reconfig(Scene.wholeSetOf(3).annotations(Asked.delay(2, 60))).member(2))
        .contains(Member.newcomer(2, Scene.host(2)));
  }

  @Test
  void aVoterThatTheMajorityNeedsGetsNoDelay() {
    Scene scene = Scene.wholeSetOf(3).down(1).annotations(Asked.delay(2, 60));

    assertThat(Expect.reconfig(scene).member(2).orElseThrow())
        .returns(1, Member::votes)
        .returns(0L, Member::delaySecs);
  }

  @Test
  void aDelayedVoterOfAnOlderSidecarLosesItsVote() {
    Scene scene = setWithDelayed(1, ANNOTATED).annotations(Asked.delay(2, 60));

    assertThat(Expect.voterIds(Expect.reconfig(scene))).containsExactly(0, 1);
  }

  @Test
  void bothOtherMembersOfThreeKeepTheirVotes() {
    Expect.rests(setWithDelayed(0, ANNOTATED).annotations(Asked.delay(2, 60)));
  }

  @Test
  void anOrdinaryMemberGetsItsVoteBeforeTheDelayedOneLosesIt() {
    Scene scene =
        setWithDelayed(1, ANNOTATED)
            .replicas(4)
            .pod(3)
            .member(Member.newcomer(3, Scene.host(3)))
            .highestId(3)
            .annotations(Asked.delay(2, 60));

    assertThat(Expect.voterIds(Expect.reconfig(scene))).containsExactly(0, 1, 2, 3);
  }

  @Test
  void aDelayedVoterKeepsAVoteThatItsAnnotationOrAPersonGaveIt() {
    Expect.rests(setWithDelayed(1, ANNOTATED).annotations(Asked.delayedVoter(2, 60)));
    Expect.rests(setWithDelayed(1, Map.of()));
  }

  @Test
  void aMemberLosesItsDelayBeforeItGetsAVote() {
    assertThat(Expect.reconfig(setWithDelayed(0, ANNOTATED)).member(2))
        .contains(Member.newcomer(2, Scene.host(2)));
  }
}
