package io.setkeeper.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    assertThat(new MongoVersion(4, 0).upgradePathTo(V5))
        .containsExactly(new MongoVersion(4, 2), new MongoVersion(4, 4), V5);
    assertThat(new MongoVersion(3, 4).upgradePathTo(new MongoVersion(4, 0)))
        .containsExactly(new MongoVersion(3, 6), new MongoVersion(4, 0));
  }

  @Test
  void aMinorReleaseIsReachedFromItsMajorRelease() {
    MongoVersion minor = new MongoVersion(8, 2);

    assertThat(V7.upgradePathTo(minor)).containsExactly(new MongoVersion(8, 0), minor);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "8.0 | 9.0 | [9.0]",
        "8.0 | 8.3 | [8.3]",
        "8.3 | 9.0 | [9.0]",
        "8.2 | 8.3 | [8.3]",
        "8.2 | 9.0 | [8.3, 9.0]",
        "8.1 | 8.3 | [8.2, 8.3]",
        "7.0 | 9.0 | [8.0, 9.0]",
        "8.2 | 9.2 | [8.3, 9.0, 9.2]"
      })
  void aSetOnAMinorReleaseRunsEachLaterOne(String from, String to, String path) {
    MongoVersion target = MongoVersion.parse(to).orElseThrow();

    assertThat(MongoVersion.parse(from).orElseThrow().upgradePathTo(target)).hasToString(path);
  }

  @Test
  void anInterruptedUpgradeResumesWhereItStopped() {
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
  void featuresThatAreOrderedAreWaitedFor() {
    assertThat(next(Optional.empty(), Optional.of(at(V6, V5))))
        .isEqualTo(new Next.Do<>(new UpgradeStep.RaiseFeatures(V6)));
    assertThat(next(Optional.of("6.0"), Optional.of(at(V6, V5))))
        .isEqualTo(new Next.Wait<>(UpgradePlanReason.FEATURES_ORDERED.with("Setting it")));
  }

  @Test
  void aHealthySetWhoseReleaseIsNotKnownIsNotTakenForUpgraded() {
    assertThat(next(Optional.empty(), Optional.empty()))
        .isEqualTo(new Next.Refuse<>(UpgradePlanReason.RELEASE_UNKNOWN.with()));
  }

  private static Next<UpgradeStep> next(Optional<String> order, Optional<Compatibility> versions) {
    Upgrade upgrade = new Upgrade(V6, true, false, order, "Setting it");
    SetState healthy = new SetState(Optional.empty(), versions, Optional.empty());
    return upgrade.next(healthy, upgrade.left(healthy));
  }

  private static Compatibility at(MongoVersion release, MongoVersion features) {
    return new Compatibility(release, features, false);
  }
}
