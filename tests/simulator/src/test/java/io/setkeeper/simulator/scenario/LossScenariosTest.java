package io.setkeeper.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.RecoveryRequest;
import io.setkeeper.simulator.cluster.SimulationSettings;
import io.setkeeper.simulator.fault.StatefulSetEdits;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.kubernetes.Sidecar;
import io.setkeeper.simulator.mongod.Entry;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The scenarios in which more is lost than a replica set survives. */
class LossScenariosTest {
  @Test
  void aSetWhoseVolumesAreAllEmptyStartsAgainByOrderOnly() {
    Scenario scenario = Scenario.ofAWholeSet(SimulationSettings.calm());

    loseEverything(scenario);
    scenario.until(
        "the order is named", () -> printed(scenario, "start-afresh=(\\S+)").isPresent());
    scenario.pass(30_000);
    assertThat(scenario.initiations()).isEqualTo(1);

    startAfresh(scenario);
    assertThat(scenario.initiations()).isEqualTo(2);
  }

  @Test
  void membersThatHaveAConfigButNoDataSayHowToStartAgain() {
    Scenario scenario = Scenario.ofAWholeSet(SimulationSettings.calm().inParallel().replicas(1));
    scenario.scaleTo(3);
    scenario.until("a new member has the config, and no data yet", () -> syncs(scenario, 1));

    scenario.cluster().wipe(scenario.pod(0));
    scenario.cluster().forgiveLosses();
    scenario.until(
        "the sidecars say that nobody has the data",
        () -> printed(scenario, "(empty every volume of the set)").isPresent());
    assertThat(scenario.cluster().primary()).isEmpty();

    loseEverything(scenario);
    startAfresh(scenario);
    assertThat(scenario.initiations()).isEqualTo(2);
  }

  @Test
  void membersThatARecoveryLeftOutElectNobodyWithoutTheApiServer() {
    Scenario scenario = ofMembersThatWereLeftOut();

    scenario.cluster().nodes().crashMongod(scenario.pod(2));
    scenario.pass(60_000);

    assertThat(scenario.cluster().primary()).isEmpty();
  }

  @Test
  void aRunEndsWithoutAVerdictWhenNoSidecarCanPreventAnElection() {
    Scenario scenario = ofMembersThatWereLeftOut();

    scenario.pod(2).sidecar().ifPresent(Sidecar::freeze);
    scenario.cluster().nodes().crashMongod(scenario.pod(2));
    boolean shouldContinue =
        scenario.cluster().runUntil(scenario.cluster().timeline().now() + 60_000);

    assertThat(shouldContinue).isFalse();
    assertThat(scenario.cluster().violation()).isEmpty();
  }

  /**
   * Creates a set that was recovered from mongo-0. Then mongo-0 is lost, and the two members that
   * the recovery left out are back while the API server is down.
   */
  private static Scenario ofMembersThatWereLeftOut() {
    Scenario scenario = Scenario.ofAWholeSet(SimulationSettings.calm());
    List<PodRun> leftOut = List.of(scenario.pod(1), scenario.pod(2));
    leftOut.forEach(scenario.cluster().nodes()::powerOff);
    scenario.until(
        "the order is named", () -> printed(scenario, "recover-from='([^']+)'").isPresent());
    RecoveryRequest order =
        RecoveryRequest.parse(printed(scenario, "recover-from='([^']+)'").orElseThrow());
    scenario
        .cluster()
        .api()
        .order(
            "order", StatefulSetEdits.annotate(StatefulSetEdits.recoverFrom(Optional.of(order))));
    scenario.until("a primary", () -> scenario.cluster().primary().isPresent());
    scenario.pass(10_000);

    scenario.cluster().api().down();
    scenario.cluster().nodes().powerOff(scenario.pod(0));
    leftOut.forEach(scenario.cluster().nodes()::powerOn);
    scenario.until(
        "both have a mongod again",
        () -> leftOut.stream().allMatch(pod -> pod.mongod().isPresent()));
    scenario.pass(5_000);
    return scenario;
  }

  private static void loseEverything(Scenario scenario) {
    scenario.cluster().wipeAll();
    scenario.cluster().forgiveLosses();
  }

  private static void startAfresh(Scenario scenario) {
    scenario.until(
        "the order is named", () -> printed(scenario, "start-afresh=(\\S+)").isPresent());
    String identity = printed(scenario, "start-afresh=(\\S+)").orElseThrow();
    scenario
        .cluster()
        .api()
        .order("order", StatefulSetEdits.annotate(StatefulSetEdits.startAfresh(identity)));
    scenario.untilWhole();
  }

  private static boolean syncs(Scenario scenario, int ordinal) {
    return scenario
        .cluster()
        .nodes()
        .pod(ordinal)
        .flatMap(PodRun::mongod)
        .map(SimulatedMongod::volume)
        .filter(volume -> volume.config().isPresent() && volume.oplog() == Entry.NONE)
        .isPresent();
  }

  /** Returns what the last reason of any sidecar has in the pattern's group. */
  private static Optional<String> printed(Scenario scenario, String pattern) {
    return scenario.cluster().nodes().pods().stream()
        .map(pod -> Pattern.compile(pattern).matcher(scenario.reason(pod.name())))
        .filter(Matcher::find)
        .map(matcher -> matcher.group(1))
        .findFirst();
  }
}
