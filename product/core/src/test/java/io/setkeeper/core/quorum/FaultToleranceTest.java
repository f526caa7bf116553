package io.setkeeper.core.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.reconcile.Scene;
import io.setkeeper.core.state.Member;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultToleranceTest {
  /** Each pod is on the node whose letter stands at its ordinal. */
  private static FaultTolerance on(String nodes, Scene scene) {
    return FaultTolerance.of(scene.onNodes(nodes.split("", -1)).snapshot()).orElseThrow();
  }

  private static Scene withDelayedVoter(int others) {
    Member delayed = Member.voter(others, Scene.host(others)).with(1, 0).withDelaySecs(3600);
    return Scene.wholeSetOf(others).replicas(others + 1).pod(others).member(delayed);
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "2, 0", "3, 1", "4, 1", "5, 2", "7, 3"})
  void aSetToleratesTheLossOfAMinority(int voters, int failures) {
    FaultTolerance tolerance = on("abcdefg", Scene.wholeSetOf(voters));

    assertThat(tolerance.voters()).isEqualTo(voters);
    assertThat(tolerance.failures()).isEqualTo(failures);
    assertThat(tolerance.needsSpreading()).isFalse();
  }

  @Test
  void aMemberThatIsDownChangesNothing() {
    assertThat(on("abc", Scene.wholeSetOf(3).down(2))).isEqualTo(on("abc", Scene.wholeSetOf(3)));
  }

  @Test
  void aNodeWithAMajorityNeedsSpreading() {
    FaultTolerance tolerance = on("aab", Scene.wholeSetOf(3));

    assertThat(tolerance.points()).extracting(SinglePoint::name).containsExactly("a");
    assertThat(tolerance.needsSpreading()).isTrue();
  }

  @Test
  void anArbiterAddsNoToleranceForMajorityWrites() {
    assertThat(on("abc", Scene.wholeSetOf(2).arbiter(2)).failures()).isZero();
    assertThat(on("abcde", Scene.wholeSetOf(4).arbiter(4)).failures()).isOne();
  }

  @Test
  void noPlacementHelpsThreeVotersOfWhichOneIsDelayed() {
    FaultTolerance tolerance = on("abc", withDelayedVoter(2));

    assertThat(tolerance.failures()).isZero();
    assertThat(tolerance.points()).extracting(SinglePoint::name).containsExactly("a", "b");
    assertThat(tolerance.needsSpreading()).isFalse();
  }

  @Test
  void besideADelayedVoterTwoOfFiveVotesMakeASinglePoint() {
    assertThat(on("aabcd", withDelayedVoter(4)).needsSpreading()).isTrue();
    assertThat(on("abcdd", withDelayedVoter(4)).points()).isEmpty();
  }

  @Test
  void aConfigThatAnOperationLeadsToIsJudgedWithThePresentPods() {
    Scene scene = Scene.wholeSetOf(5).onNodes("a", "a", "b", "c", "d");

    FaultTolerance after =
        FaultTolerance.of(scene.snapshot(), scene.config().without(it -> it.id() > 2));

    assertThat(after.failures()).isOne();
    assertThat(after.points()).extracting(SinglePoint::name).containsExactly("a");
  }

  @Test
  void aVoterWithoutAPodIsInAPlaceOfItsOwn() {
    assertThat(on("aab", Scene.wholeSetOf(3).withoutPod(1)).points()).isEmpty();
  }

  @Test
  void votersWithoutAZoneAreNamed() {
    assertThat(on("abc", Scene.wholeSetOf(3).zone(0, "x")).withoutZone())
        .containsExactly("mongo-1", "mongo-2");
  }

  @Test
  void aMongodOutsideASetHasNone() {
    assertThat(FaultTolerance.of(Scene.emptyPods(3, 3).snapshot())).isEmpty();
  }
}
