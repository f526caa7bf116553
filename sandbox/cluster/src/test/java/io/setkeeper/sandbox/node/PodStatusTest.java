package io.setkeeper.sandbox.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.sandbox.Yaml;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class PodStatusTest {
  private static final Instant NOW = Instant.parse("2026-11-23T10:00:00Z");
  private static final ContainerState.Running RUNNING = new ContainerState.Running(NOW, 4711);
  private static final ContainerState.Terminated KILLED =
      new ContainerState.Terminated(137, "last words", NOW, NOW, 4711);

  private static ContainerSnapshot container(ContainerState state) {
    return ContainerSnapshot.fresh("mongo", "mongo").with(state);
  }

  private static ObjectNode pod(List<ContainerSnapshot> containers) {
    return pod(Json.object(), List.of(), containers, NOW);
  }

  private static ObjectNode pod(
      ObjectNode before,
      List<ContainerSnapshot> init,
      List<ContainerSnapshot> containers,
      Instant now) {
    ObjectNode pod = before.deepCopy();
    pod.set("status", PodStatus.of(before, "127.79.1.10", "127.79.1.1", init, containers, now));
    return pod;
  }

  @Test
  void aPodIsReadyWhenAllItsContainersAre() {
    ContainerSnapshot ready = container(RUNNING).with(true, true);
    assertThat(new PodObject(pod(List.of(ready, ready))).isRunningAndReady()).isTrue();
    assertThat(new PodObject(pod(List.of(ready, container(RUNNING)))).isRunningAndReady())
        .isFalse();
  }

  @Test
  void aPodIsPendingUntilAllContainersWereStarted() {
    assertThat(
            new PodObject(pod(List.of(container(RUNNING), ContainerSnapshot.fresh("side", "x"))))
                .phase())
        .isEqualTo("Pending");
  }

  @Test
  void aPodStaysRunningWhileACrashedContainerBacksOff() {
    ContainerSnapshot crashed =
        container(RUNNING)
            .again(KILLED, new ContainerState.Waiting("CrashLoopBackOff", "back-off 10s"));
    ObjectNode pod = pod(List.of(crashed));
    assertThat(new PodObject(pod).phase()).isEqualTo("Running");
    assertThat(pod.at("/status/containerStatuses/0/state/waiting/reason").asString())
        .isEqualTo("CrashLoopBackOff");
    assertThat(pod.at("/status/containerStatuses/0/lastState/terminated/message").asString())
        .isEqualTo("last words");
  }

  @Test
  void aCrashedPodThatIsNeverRestartedHasFailed() {
    ObjectNode never = Yaml.parse("spec: {restartPolicy: Never}");
    assertThat(new PodObject(pod(never, List.of(), List.of(container(KILLED)), NOW)).phase())
        .isEqualTo("Failed");
  }

  @Test
  void aPodWaitsForItsInitContainers() {
    ObjectNode pod = pod(Json.object(), List.of(container(RUNNING)), List.of(), NOW);
    assertThat(new PodObject(pod).phase()).isEqualTo("Pending");
    assertThat(new PodObject(pod).condition("Initialized")).isEmpty();
  }

  @Test
  void aConditionKeepsTheTimeOfItsLastChange() {
    List<ContainerSnapshot> ready = List.of(container(RUNNING).with(true, true));
    ObjectNode first = pod(ready);
    ObjectNode later = pod(first, List.of(), ready, NOW.plusSeconds(60));
    assertThat(later).isEqualTo(first);
  }

  @Test
  void theContainerIdContainsTheProcessId() {
    assertThat(
            pod(List.of(container(RUNNING)))
                .at("/status/containerStatuses/0/containerID")
                .asString())
        .isEqualTo("process://4711");
  }
}
