package io.setkeeper.operations.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import org.junit.jupiter.api.Test;

class RestoringPodTest {
  private static RestoringPod pod(String program, String restore) {
    return new RestoringPod(
        Json.parse(
            """
            {"status": {"initContainerStatuses": [
              {"name": "backup-program", "state": %s}, {"name": "restore", "state": %s}]}}"""
                .formatted(program, restore)));
  }

  private static final String WAITS = "{\"waiting\": {\"reason\": \"PodInitializing\"}}";
  private static final String RUNS = "{\"running\": {}}";

  private static String ended(int code, String message) {
    return "{\"terminated\": {\"exitCode\": %d, \"reason\": \"Why\", \"message\": \"%s\"}}"
        .formatted(code, message);
  }

  @Test
  void thereIsNoLogBeforeTheRestoreRuns() {
    assertThat(pod(RUNS, WAITS).hasLog()).isFalse();
    assertThat(pod(RUNS, WAITS).failure()).isEmpty();
    assertThat(pod(ended(0, ""), RUNS).hasLog()).isTrue();
    assertThat(pod(ended(0, ""), RUNS).isDone()).isFalse();
    assertThat(pod(ended(0, ""), ended(0, "")).isDone()).isTrue();
  }

  @Test
  void everyFailureEndsTheRestore() {
    assertThat(pod(ended(0, ""), ended(1, "Fetching\\nwrong password")).failure())
        .contains("wrong password");
    assertThat(pod(ended(0, ""), ended(137, "Fetching")).failure())
        .contains("the container restore ended with exit code 137 (Why)");
    assertThat(
            pod("{\"waiting\": {\"reason\": \"ErrImagePull\", \"message\": \"not found\"}}", WAITS)
                .failure())
        .contains("the container backup-program can't start: ErrImagePull: not found");
  }

  @Test
  void aPodWithoutANodeSaysWhy() {
    RestoringPod pod =
        new RestoringPod(
            Json.parse(
                """
                {"status": {"conditions": [
                  {"type": "PodScheduled", "status": "False", "message": "unbound claims"}]}}"""));

    assertThat(pod.unscheduled()).contains("unbound claims");
    assertThat(pod.stage()).isEqualTo("the pod waits for a node");
    assertThat(new RestoringPod(Json.object()).stage()).contains("there is no pod");
  }
}
