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
    Scenario scenario = Scenario.ofAWholeSet(SimulationSettings.calm());

    Command.upgrade(scenario.cluster(), false);
    scenario.until("the features are raised", () -> features(scenario).equals(V6));
    scenario.untilWhole();

    assertThat(scenario.cluster().nodes().pods()).allMatch(pod -> pod.release().equals(V6));
  }

  @Test
  void anOrderThatComesWithTheNewImageWaitsForTheLastPod() {
    Scenario scenario = Scenario.ofAWholeSet(SimulationSettings.calm());

    scenario
        .cluster()
        .api()
        .order(
            "features of 6.0",
            StatefulSetEdits.annotate(
                a -> a.withCompatibility(new CompatibilityRequest.Exactly(V6))));
    scenario.cluster().nodes().rollOut(V6);

    // A member of the former release would end, and that violates an invariant.
    scenario.until("the features are raised", () -> features(scenario).equals(V6));
  }

  @Test
  void aUserWhoGoesBackGetsTheFormerReleaseWithItsFeatures() {
    Scenario scenario = Scenario.ofAWholeSet(SimulationSettings.calm());

    Command.upgrade(scenario.cluster(), true);
    scenario.until("all pods are upgraded", () -> allRun(scenario, V6));
    scenario.until("all pods are back", () -> allRun(scenario, V5));
    scenario.untilWhole();

    assertThat(features(scenario)).isEqualTo(V5);
  }

  private static boolean allRun(Scenario scenario, MongoVersion release) {
    return scenario.cluster().nodes().areAllReady()
        && scenario.cluster().nodes().pods().stream()
            .allMatch(pod -> pod.release().equals(release));
  }

  private static MongoVersion features(Scenario scenario) {
    return scenario
        .cluster()
        .primary()
        .map(SimulatedMongod::volume)
        .map(volume -> volume.oplog().features())
        .orElse(V5);
  }
}
