package io.setkeeper.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.FailoverSettings;
import io.setkeeper.simulator.cluster.SimulationSettings;
import io.setkeeper.simulator.mongod.Ack;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.time.Network;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Failures that close no socket. All times are virtual. */
class SilentFailureScenariosTest {
  @Test
  void withMongodbsDefaultsAllFourWaitsAddUp() {
    Scenario scenario = Scenario.ofAWholeSet(SimulationSettings.calm());
    scenario.pass(10_000);

    assertThat(stallAfterThePrimaryIsCutOff(scenario)).isGreaterThan(15_000);
  }

  @Test
  void aSetOnSeveralNodesTakesWritesAgainWithinSevenSeconds() {
    assertThat(stallAfterThePrimaryIsCutOff(onSeveralNodes(Optional.empty()))).isLessThan(7_000);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void aPrimaryThatStandsStillForTwoSecondsStaysPrimary(int seconds) {
    Scenario scenario = onSeveralNodes(Optional.of(Duration.ofSeconds(seconds)));
    SimulatedMongod primary = scenario.cluster().primary().orElseThrow();
    long term = primary.term();

    for (int i = 0; i < 20; i++) {
      primary.freeze();
      scenario.pass(2_000);
      primary.thaw();
      scenario.pass(1_130);
    }

    assertThat(primary.writable()).isTrue();
    assertThat(primary.term()).isEqualTo(term);
  }

  @Test
  void aSecondaryThatIsCutOffElectsNobodyWhileItIsUnavailableOrWhenItIsBack() {
    Scenario scenario = onSeveralNodes(Optional.empty());
    SimulatedMongod primary = scenario.cluster().primary().orElseThrow();
    long term = primary.term();

    scenario.cut("mongo-2", "mongo-0");
    scenario.cut("mongo-2", "mongo-1");
    scenario.cut("mongo-2", Network.API);
    scenario.pass(60_000);
    scenario.cluster().network().healAll();
    scenario.pass(30_000);

    assertThat(primary.writable()).isTrue();
    assertThat(primary.term()).isEqualTo(term);
  }

  @Test
  void theAnnotationBringsMongodbsDefaultsBack() {
    Scenario scenario = onSeveralNodes(Optional.empty());

    ask(scenario, Optional.of(Duration.ofSeconds(10)));

    assertThat(scenario.config().failover()).isEqualTo(FailoverSettings.MONGODB);
  }

  private static Scenario onSeveralNodes(Optional<Duration> timeout) {
    Scenario scenario = new Scenario(SimulationSettings.calm());
    scenario.cluster().spreadOverNodes();
    scenario.untilWhole();
    ask(scenario, timeout);
    assertThat(scenario.config().failover().electionTimeout())
        .isEqualTo(timeout.orElse(Duration.ofSeconds(4)));
    return scenario;
  }

  private static void ask(Scenario scenario, Optional<Duration> timeout) {
    scenario
        .cluster()
        .annotate("a timeout is asked for", asked -> asked.withElectionTimeout(timeout));
    scenario.pass(10_000);
  }

  private static long stallAfterThePrimaryIsCutOff(Scenario scenario) {
    SimulatedMongod former = scenario.cluster().primary().orElseThrow();
    long start = scenario.cluster().timeline().now();
    scenario.cluster().nodes().pods().forEach(pod -> scenario.cut(former.place(), pod.name()));

    scenario.until(
        "another member is primary",
        () -> scenario.cluster().primary().filter(now -> now.term() > former.term()).isPresent());
    List<Ack> answers = new ArrayList<>();
    scenario.cluster().primary().orElseThrow().write(Long.MAX_VALUE, answers::add);
    scenario.until("a write is acknowledged", () -> answers.contains(Ack.ACKNOWLEDGED));
    return scenario.cluster().timeline().now() - start;
  }
}
