package io.setkeeper.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UpgradeTest {
  private static final MongoVersion V5 = new MongoVersion(5, 0);
  private static final MongoVersion V6 = new MongoVersion(6, 0);
  private static final MongoVersion V7 = new MongoVersion(7, 0);

  @Test
  void noMajorReleaseIsLeftOutAndTheFeaturesFollowEachOne() {
    assertThat(Upgrade.steps(at(V5, V5), V7, false))
        .containsExactly(
            new UpgradeStep.ReplacePods(V6),
            new UpgradeStep.RaiseFeatures(V6),
            new UpgradeStep.ReplacePods(V7));
  }

  @Test
  void theOldReleasesHadTwoMajorReleasesInOneNumber() {
    assertThat(new MongoVersion(4, 0).roadTo(V5))
        .containsExactly(new MongoVersion(4, 2), new MongoVersion(4, 4), V5);
    assertThat(new MongoVersion(3, 4).roadTo(new MongoVersion(4, 0)))
        .containsExactly(new MongoVersion(3, 6), new MongoVersion(4, 0));
  }

  @Test
  void aMinorReleaseIsReachedFromItsMajorRelease() {
    MongoVersion minor = new MongoVersion(8, 2);

    assertThat(V7.roadTo(minor)).containsExactly(new MongoVersion(8, 0), minor);
  }

  @Test
  void anInterruptedUpgradeGoesOnWhereItStopped() {
    List<UpgradeStep> all = Upgrade.steps(at(V5, V5), V7, true);

    assertThat(Upgrade.steps(at(V6, V5), V7, true)).isEqualTo(all.subList(1, all.size()));
    assertThat(Upgrade.steps(at(V6, V6), V7, true)).isEqualTo(all.subList(2, all.size()));
    assertThat(Upgrade.steps(at(V7, V6), V7, true)).isEqualTo(all.subList(3, all.size()));
    assertThat(Upgrade.steps(at(V7, V7), V7, true)).isEmpty();
  }

  @Test
  void aChangeOfTheFeaturesThatWasInterruptedIsCompleted() {
    assertThat(Upgrade.steps(new Compatibility(V6, V6, true), V6, true))
        .containsExactly(new UpgradeStep.RaiseFeatures(V6));
  }

  @Test
  void theWayBackIsOpenUntilTheFeaturesAreRaised() {
    assertThat(Upgrade.canGoBack(at(V6, V5), V5)).isTrue();
    assertThat(Upgrade.canGoBack(at(V6, V6), V5)).isFalse();
    assertThat(Upgrade.canGoBack(new Compatibility(V6, V5, true), V5)).isFalse();
  }

  @Test
  void aStepBeginsOnlyOnAHealthySetWhosePodsStay() {
    List<UpgradeStep> left = List.of(new UpgradeStep.ReplacePods(V6));
    SetState healthy = new SetState(Optional.empty(), Optional.empty(), Optional.empty());
    SetState syncing =
        new SetState(Optional.empty(), Optional.empty(), Optional.of("mongo-2 syncs"));
    SetState moving = rollOut(Optional.empty());

    assertThat(Next.of(healthy, left)).isEqualTo(new Next.Do<>(left.getFirst()));
    assertThat(Next.of(syncing, left)).isEqualTo(new Next.Wait<>(RollOutReason.SET_NOT_HEALTHY.with("mongo-2 syncs")));
    assertThat(Next.of(moving, left)).isEqualTo(new Next.Wait<>(RollOutReason.PODS_REPLACED.with(1, 3)));
    assertThat(Next.of(healthy, List.of())).isEqualTo(new Next.Finished<>());
  }

  @Test
  void aPodThatCantGetReadyHaltsThePlan() {
    assertThat(Next.of(rollOut(Optional.of("there is no such image")), List.of()))
        .isEqualTo(new Next.Halt<>(RollOutReason.POD_FAILS.with("there is no such image")));
  }

  private static SetState rollOut(Optional<String> halted) {
    return new SetState(
        Optional.of(new SetState.RollOut(1, 3, halted)), Optional.empty(), Optional.empty());
  }

  private static Compatibility at(MongoVersion release, MongoVersion features) {
    return new Compatibility(release, features, false);
  }
}
