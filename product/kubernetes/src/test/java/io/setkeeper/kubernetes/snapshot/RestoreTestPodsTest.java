package io.setkeeper.kubernetes.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.backup.RestoreTestPod;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class RestoreTestPodsTest {
  private static final String RUNNING =
      """
      "phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]
      """;
  private static final JsonNode KILLED =
      pod(
          "first",
          """
          "phase": "Failed", "containerStatuses": [
            {"name": "restore-test", "state": {"terminated": {"exitCode": 137, "reason": "OOMKilled"}}}]
          """);

  private static JsonNode pod(String name, String status) {
    return Json.parse(
        "{\"metadata\": {\"name\": \"%s\"}, \"spec\": {}, \"status\": {%s}}"
            .formatted(name, status));
  }

  @Test
  void aPendingPodHasTheReasonOfTheScheduler() {
    JsonNode pending =
        pod(
            "second",
            """
            "phase": "Pending", "conditions": [{"type": "PodScheduled", "message": "Insufficient\\nmemory"}]
            """);

    RestoreTestPod seen = RestoreTestPods.of(List.of(KILLED, pending));

    assertThat(RestoreTestPod.parse(seen.text()))
        .isEqualTo(
            new RestoreTestPod("", "first", "pod/second has not started: Insufficient\nmemory"));
  }

  @Test
  void aFailedPodIsNamedUntilAnotherRuns() {
    assertThat(RestoreTestPods.of(List.of(KILLED)).state()).contains("pod/first", "OOMKilled");
    assertThat(RestoreTestPods.of(List.of(KILLED, pod("second", RUNNING))))
        .isEqualTo(new RestoreTestPod("second", "first", "pod/second is running"));
  }

  @Test
  void aPodThatIsNotReadyOrIsTerminatingDoesNotRun() {
    JsonNode unready = pod("first", RUNNING.replace("True", "False"));
    unready.withObject("/spec").put("nodeName", "a");
    JsonNode evicted = pod("first", RUNNING);
    evicted.withObject("/spec").put("nodeName", "a");
    evicted.withObject("/metadata").put("deletionTimestamp", "2026-12-17T14:03:07Z");

    assertThat(RestoreTestPods.of(List.of(unready)))
        .isEqualTo(new RestoreTestPod("", "", "pod/first is not ready on node a"));
    assertThat(RestoreTestPods.of(List.of(evicted)))
        .isEqualTo(new RestoreTestPod("", "", "pod/first is terminating on node a"));
  }

  @Test
  void aFinishedPodAndTheAnswerOfAnOlderSidecarMeanThatNothingRuns() {
    assertThat(RestoreTestPods.of(List.of(pod("first", "\"phase\": \"Succeeded\""))))
        .isEqualTo(RestoreTestPod.NONE);
    assertThat(RestoreTestPod.parse("not found")).isEqualTo(RestoreTestPod.NONE);
  }
}
