package io.setkeeper.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.simulator.cluster.SimulationSettings;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scenarios in which several pods of an ordered StatefulSet are deleted together. */
class DeletionScenariosTest {
  /** The grace period is that of the manifests in deploy/. */
  private static final SimulationSettings ORDERED = SimulationSettings.calm(Duration.ofMinutes(1));

  @ParameterizedTest(name = "{0}, {1} ms apart")
  @CsvSource({
    "0 1 2, 500",
    "0 2 1, 500",
    "1 0 2, 500",
    "1 2 0, 500",
    "2 0 1, 500",
    "2 1 0, 500",
    "1 2, 1000",
    "2 1, 1000",
    "1 0, 1000",
    "2 0, 1000"
  })
  void podsThatAreDeletedInAnyOrderAlwaysLeaveAMajority(String ordinals, long apart) {
    Scenario scenario = Scenario.ofAWholeSet(ORDERED);
    List<PodRun> deleted =
        Arrays.stream(ordinals.split(" ")).map(Integer::parseInt).map(scenario::pod).toList();

    for (int i = 0; i < deleted.size(); i++) {
      String pod = deleted.get(i).name();
      scenario.cluster().timeline().after(i * apart, () -> scenario.cluster().nodes().delete(pod));
    }

    scenario.until(
        "the pods are replaced, and the set is whole",
        () -> {
          assertThat(answering(scenario)).as("mongods that answer").isGreaterThanOrEqualTo(2);
          return scenario.cluster().nodes().pods().stream().noneMatch(deleted::contains)
              && scenario.cluster().lacks().isEmpty();
        });
  }

  private static long answering(Scenario scenario) {
    return scenario.cluster().nodes().pods().stream()
        .flatMap(pod -> pod.mongod().stream())
        .filter(SimulatedMongod::takesConnections)
        .count();
  }
}
