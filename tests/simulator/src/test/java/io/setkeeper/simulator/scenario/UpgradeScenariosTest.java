package io.setkeeper.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.CompatibilityRequest;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.simulator.cluster.SimulationSettings;
import io.setkeeper.simulator.fault.StatefulSetEdits;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.plan.Command;
import org.junit.jupiter.api.Test;

/** The scenarios of an upgrade to the next major release. */
class UpgradeScenariosTest {
  private static final MongoVersion V5 = new MongoVersion(5, 0);
  private static final MongoVersion V6 = new MongoVersion(6, 0);

  @Test
  void thePlanReplacesEveryPodAndThenRaisesTheFeatures() {
    Story story = Story.ofAWholeSet(SimulationSettings.calm());

    Command.upgrade(story.cluster(), false);
    story.until("the features are raised", () -> features(story).equals(V6));
    story.untilWhole();

    assertThat(story.cluster().nodes().pods()).allMatch(pod -> pod.release().equals(V6));
  }

  @Test
  void anOrderThatComesWithTheNewImageWaitsForTheLastPod() {
    Story story = Story.ofAWholeSet(SimulationSettings.calm());

    story
        .cluster()
        .api()
        .order(
            "features of 6.0",
            StatefulSetEdits.annotate(
                a -> a.withCompatibility(new CompatibilityRequest.Exactly(V6))));
    story.cluster().nodes().rollOut(V6);

    // A member of the former release would end, and that violates an invariant.
    story.until("the features are raised", () -> features(story).equals(V6));
  }

  @Test
  void aUserWhoGoesBackGetsTheFormerReleaseWithItsFeatures() {
    Story story = Story.ofAWholeSet(SimulationSettings.calm());

    Command.upgrade(story.cluster(), true);
    story.until("all pods are upgraded", () -> allRun(story, V6));
    story.until("all pods are back", () -> allRun(story, V5));
    story.untilWhole();

    assertThat(features(story)).isEqualTo(V5);
  }

  private static boolean allRun(Story story, MongoVersion release) {
    return story.cluster().nodes().areAllReady()
        && story.cluster().nodes().pods().stream().allMatch(pod -> pod.release().equals(release));
  }

  private static MongoVersion features(Story story) {
    return story
        .cluster()
        .primary()
        .map(SimulatedMongod::volume)
        .map(volume -> volume.oplog().features())
        .orElse(V5);
  }
}
