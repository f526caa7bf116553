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
    Story story = Story.ofAWholeSet(SimulationSettings.calm());

    loseEverything(story);
    story.until("the order is named", () -> printed(story, "start-afresh=(\\S+)").isPresent());
    story.pass(30_000);
    assertThat(story.initiations()).isEqualTo(1);

    startAfresh(story);
    assertThat(story.initiations()).isEqualTo(2);
  }

  @Test
  void membersThatHaveAConfigButNoDataSayHowToStartAgain() {
    Story story = Story.ofAWholeSet(SimulationSettings.calm().inParallel().replicas(1));
    story.scaleTo(3);
    story.until("a new member has the config, and no data yet", () -> syncs(story, 1));

    story.cluster().wipe(story.pod(0));
    story.cluster().forgiveLosses();
    story.until(
        "the sidecars say that nobody has the data",
        () -> printed(story, "(empty every volume of the set)").isPresent());
    assertThat(story.cluster().primary()).isEmpty();

    loseEverything(story);
    startAfresh(story);
    assertThat(story.initiations()).isEqualTo(2);
  }

  @Test
  void membersThatARecoveryLeftOutElectNobodyWithoutTheApiServer() {
    Story story = ofMembersThatWereLeftOut();

    story.cluster().nodes().crashMongod(story.pod(2));
    story.pass(60_000);

    assertThat(story.cluster().primary()).isEmpty();
  }

  @Test
  void aRunEndsWithoutAVerdictWhenNoSidecarCanPreventAnElection() {
    Story story = ofMembersThatWereLeftOut();

    story.pod(2).sidecar().ifPresent(Sidecar::freeze);
    story.cluster().nodes().crashMongod(story.pod(2));
    boolean goesOn = story.cluster().runUntil(story.cluster().timeline().now() + 60_000);

    assertThat(goesOn).isFalse();
    assertThat(story.cluster().violation()).isEmpty();
  }

  /**
   * Creates a set that was recovered from mongo-0. Then mongo-0 is lost, and the two members that
   * the recovery left out are back while the API server is down.
   */
  private static Story ofMembersThatWereLeftOut() {
    Story story = Story.ofAWholeSet(SimulationSettings.calm());
    List<PodRun> leftOut = List.of(story.pod(1), story.pod(2));
    leftOut.forEach(story.cluster().nodes()::powerOff);
    story.until("the order is named", () -> printed(story, "recover-from='([^']+)'").isPresent());
    RecoveryRequest order =
        RecoveryRequest.parse(printed(story, "recover-from='([^']+)'").orElseThrow());
    story
        .cluster()
        .api()
        .order(
            "order", StatefulSetEdits.annotate(StatefulSetEdits.recoverFrom(Optional.of(order))));
    story.until("a primary", () -> story.cluster().primary().isPresent());
    story.pass(10_000);

    story.cluster().api().down();
    story.cluster().nodes().powerOff(story.pod(0));
    leftOut.forEach(story.cluster().nodes()::powerOn);
    story.until(
        "both have a mongod again",
        () -> leftOut.stream().allMatch(pod -> pod.mongod().isPresent()));
    story.pass(5_000);
    return story;
  }

  private static void loseEverything(Story story) {
    story.cluster().wipeAll();
    story.cluster().forgiveLosses();
  }

  private static void startAfresh(Story story) {
    story.until("the order is named", () -> printed(story, "start-afresh=(\\S+)").isPresent());
    String identity = printed(story, "start-afresh=(\\S+)").orElseThrow();
    story
        .cluster()
        .api()
        .order("order", StatefulSetEdits.annotate(StatefulSetEdits.startAfresh(identity)));
    story.untilWhole();
  }

  private static boolean syncs(Story story, int ordinal) {
    return story
        .cluster()
        .nodes()
        .pod(ordinal)
        .flatMap(PodRun::mongod)
        .map(SimulatedMongod::volume)
        .filter(volume -> volume.config().isPresent() && volume.oplog() == Entry.NONE)
        .isPresent();
  }

  /** Returns what the last reason of any sidecar has in the pattern's group. */
  private static Optional<String> printed(Story story, String pattern) {
    return story.cluster().nodes().pods().stream()
        .map(pod -> Pattern.compile(pattern).matcher(story.reason(pod.name())))
        .filter(Matcher::find)
        .map(matcher -> matcher.group(1))
        .findFirst();
  }
}
