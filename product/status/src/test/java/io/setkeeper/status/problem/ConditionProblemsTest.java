package io.setkeeper.status.problem;

import static io.setkeeper.status.problem.Objects.COMMANDS;
import static io.setkeeper.status.problem.Objects.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.model.PodObject;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class ConditionProblemsTest {
  private static final String PROBE =
      "livenessProbe: {exec: {command: [bash, -c, /restart-probe]}}";

  @Test
  void aStalledDiskIsNamedWithItsTimeAndWhatTheSidecarDoes() {
    Problem problem = problem("disk-stalled", PROBE);

    assertThat(problem.cause()).contains("disk has stalled", "since 2026-12-01T12:00:00Z");
    assertThat(problem.remedy()).endsWith("\nIts sidecar: Waiting for a working majority");
  }

  @Test
  void withoutTheRestartProbeTheRemedyHasTheCommandThatRestartsTheMember() {
    assertThat(problem("not-responding", "").remedy())
        .contains("setkeeper modernize", "kubectl delete pod tea-0");
  }

  @Test
  void aVolumeWithoutFreeSpaceIsFullWhateverTheLogOfTheCrashSays() {
    Problem full = problem("disk-full", PROBE);
    Problem otherCrash = Problem.of("pod/tea-0", "FileStreamFailed", "Read it").in("mongod");
    Problem fullCrash = otherCrash.about(Problem.Topic.DISK_FULL);

    assertThat(full.topic()).isEqualTo(Problem.Topic.DISK_FULL);
    assertThat(full.remedy()).contains("setkeeper resize statefulset/tea --storage 200Gi");
    assertThat(RootCauses.of(Stream.of(full, otherCrash))).containsExactly(full, otherCrash);
    assertThat(RootCauses.of(Stream.of(full, fullCrash))).containsExactly(fullCrash);
  }

  private static Problem problem(String condition, String probe) {
    JsonNode pod =
        read(
            """
            metadata:
              name: tea-0
              annotations:
                setkeeper.io/condition: %s since 2026-12-01T12:00:00Z
                setkeeper.io/rule: recover-from-stall
                setkeeper.io/decision: Waiting for a working majority
            spec: {containers: [{name: mongod, command: [mongod, --replSet, rs0], %s}]}
            """
                .formatted(condition, probe));
    JsonNode claim =
        read("{metadata: {name: data-tea-0}, spec: {resources: {requests: {storage: 100Gi}}}}");
    SetObjects set =
        new SetObjects(
            Objects.statefulSet(1, "tea"), List.of(pod), List.of(claim), List.of(), List.of());
    return new ConditionProblems(set, COMMANDS).of(new PodObject(pod)).orElseThrow();
  }
}
