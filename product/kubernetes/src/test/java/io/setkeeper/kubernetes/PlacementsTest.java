package io.setkeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.model.PodObject;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlacementsTest {
  private static final Instant THEN = Instant.parse("2026-12-01T12:00:00Z");
  private static final Instant LATER = THEN.plusSeconds(600);

  private static Optional<Instant> failedSince(String fields, Instant now) {
    String pod = "{apiVersion: v1, kind: Pod, %s}".formatted(fields);
    return Placements.of(new PodObject(Yaml.object(pod))).failedSince(now);
  }

  private static String notReady(String reason, String containersReady) {
    return """
    spec: {nodeName: b}, status: {conditions: [
      {type: Ready, status: 'False', reason: '%s', lastTransitionTime: '%s'},
      {type: ContainersReady, status: '%s'}]}\
    """
        .formatted(reason, THEN, containersReady);
  }

  private static String deleted(String state) {
    return """
    metadata: {deletionTimestamp: '%s'}, spec: {nodeName: b},
      status: {phase: Running, containerStatuses: [{name: mongo, state: {%s: {}}}]}\
    """
        .formatted(THEN, state);
  }

  private static String pending(String why) {
    return """
    status: {conditions: [{type: PodScheduled, status: 'False', lastTransitionTime: '%s',
      message: "0/3 nodes are available: %s."}]}\
    """
        .formatted(THEN, why);
  }

  @Test
  void aPodThatIsNotReadyAlthoughItsContainersAreHasLostItsNode() {
    assertThat(failedSince(notReady("", "True"), THEN)).contains(THEN);
  }

  @Test
  void whatAKubeletReportsIsNoFailureOfItsNode() {
    assertThat(failedSince(notReady("ContainersNotReady", "False"), LATER)).isEmpty();
    assertThat(failedSince(notReady("ReadinessGatesNotReady", "True"), LATER)).isEmpty();
  }

  @Test
  void aPodThatRunsLongAfterItsDeadlineHasLostItsNode() {
    assertThat(failedSince(deleted("running"), THEN.plusSeconds(30))).isEmpty();
    assertThat(failedSince(deleted("running"), LATER)).contains(THEN);
  }

  @Test
  void aPodThatAFinalizerKeepsHasNot() {
    assertThat(failedSince(deleted("terminated"), LATER)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2 node(s) had volume node affinity conflict",
        "1 node(s) had untolerated taint(s), 2 node(s) didn't match PersistentVolume's node affinity",
        "1 Insufficient cpu, 1 node(s) had taint {node.kubernetes.io/unreachable: }, that the pod"
            + " didn't tolerate, 1 node(s) had volume node affinity conflict"
      })
  void aPodWhoseVolumeNoNodeReachesIsStranded(String why) {
    assertThat(failedSince(pending(why), THEN)).contains(THEN);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1 node(s) were unschedulable, 2 node(s) had volume node affinity conflict",
        "1 Insufficient memory, 2 node(s) had volume node affinity conflict",
        "1 node(s) didn't match pod anti-affinity rules, 2 node(s) had volume node affinity conflict",
        "1 node(s) didn't match pod topology spread constraints, 2 node(s) had volume node affinity conflict",
        "3 node(s) didn't match pod anti-affinity rules"
      })
  void aDrainedOrFullNodeIsNotDead(String why) {
    assertThat(failedSince(pending(why), LATER)).isEmpty();
  }
}
