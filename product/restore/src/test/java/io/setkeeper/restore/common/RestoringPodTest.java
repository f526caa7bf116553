package io.setkeeper.restore.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import org.junit.jupiter.api.Test;

class RestoringPodTest {
  private static RestoringPod pod(String program, String restore) {
    return new RestoringPod(
        Json.parse(
            """
            {"status": {"initContainerStatuses": [
              {"name": "backup-program", "state": %s}, {"name": "restore", "state": %s}]}}\
            """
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
        .contains(RestoreReason.FAILED.with("wrong password"));
    assertThat(
            pod(ended(0, ""), ended(1, "Failure code: OTHER_VERSION\\t7.0\\nneeds 7.0")).failure())
        .contains(RestoreReason.OTHER_RELEASE.with("needs 7.0", "7.0"));
    assertThat(pod(ended(0, ""), ended(137, "Fetching")).failure())
        .contains(
            RestoreReason.FAILED.with(RestoreReason.CONTAINER_ENDED.with("restore", 137, "Why")));
    assertThat(
            pod(
                    "{\"waiting\": {\"reason\": \"InvalidImageName\", \"message\": \"not found\"}}",
                    WAITS)
                .failure())
        .contains(
            RestoreReason.FAILED.with(
                RestoreReason.CONTAINER_CANT_START.with(
                    "backup-program", "InvalidImageName", "not found")));
  }

  @Test
  void aPodWithoutANodeSaysWhy() {
    RestoringPod pod =
        new RestoringPod(
            Json.parse(
                """
                {"status": {"conditions": [
                  {"type": "PodScheduled", "status": "False", "message": "unbound claims"}]}}\
                """));

    assertThat(pod.result())
        .isEqualTo(new StepResult.Waiting(RestoreReason.UNSCHEDULED.with("unbound claims")));
    assertThat(pod.stage()).isEqualTo(RestoreReason.NO_NODE.with());
    assertThat(new RestoringPod(Json.object()).stage()).isEqualTo(RestoreReason.NO_POD.with());
  }

  @Test
  void onlyTheRestoreItselfMayTakeAnyTime() {
    assertThat(pod(RUNS, WAITS).result())
        .isEqualTo(
            new StepResult.Waiting(RestoreReason.CONTAINER_RUNS.with("backup-program"), false));
    assertThat(pod(ended(0, ""), RUNS).result())
        .isEqualTo(new StepResult.Waiting(RestoreReason.CONTAINER_RUNS.with("restore"), true));
  }

  @Test
  void thePodsRefusalOfLatestKeepsItsOwnRemedy() {
    assertThat(
            pod(
                    ended(0, ""),
                    ended(1, "Failure code: AMBIGUOUS_LATEST\\twhy\\tName one. Or two\\nunclear"))
                .failure())
        .contains(RestoreReason.YOUNG_SET.with("why", "Name one. Or two"));
  }
}
