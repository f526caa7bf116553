package io.setkeeper.status.problem;

import static io.setkeeper.status.problem.Objects.COMMANDS;
import static io.setkeeper.status.problem.Objects.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.kubernetes.exit.ExitReason;
import io.setkeeper.manifests.model.PodObject;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class ConditionProblemsTest {
  private static final String PROBE =
      "livenessProbe: {exec: {command: [bash, -c, /run/setkeeper/restart/pipe]}}";

  @Test
  void aStalledDiskIsNamedWithItsTimeAndWhatTheSidecarDoes() {
    Diagnostic problem = problem("disk-stalled", PROBE);

    assertThat(problem.cause()).contains("disk has stalled", "since 2026-12-01T12:00:00Z");
    assertThat(problem.remedy()).endsWith("\nIts sidecar: Waiting for a working majority");
  }

  @Test
  void aSaturatedDiskIsNamedWithTheChangeThatHelps() {
    Diagnostic problem = problem("disk-saturated", PROBE);

    assertThat(problem.code()).isEqualTo(StatusCode.DISK_SATURATED);
    assertThat(problem.cause()).doesNotContain("stall");
    assertThat(problem.remedy()).contains("more IOPS");
  }

  @Test
  void theLimitOfFailoversIsNamedOnceItIsReached() {
    String one = "2026-12-01T11:50:00Z";

    assertThat(problem("disk-slow", PROBE, one).remedy()).doesNotContain("limited");
    assertThat(problem("disk-slow", PROBE, one + ",noon").remedy()).doesNotContain("limited");
    assertThat(problem("disk-slow", PROBE, one + ",2026-12-01T11:40:00Z").remedy())
        .contains("Failovers are limited", "twice within an hour");
  }

  @Test
  void withoutTheRestartProbeTheRemedyHasTheCommandThatRestartsTheMember() {
    assertThat(problem("not-responding", "").remedy())
        .contains("setkeeper modernize", "kubectl delete pod tea-0");
  }

  @Test
  void aVolumeWithoutFreeSpaceIsFullWhateverTheLogOfTheCrashSays() {
    Diagnostic full = problem("disk-full", PROBE);
    Diagnostic otherCrash =
        ExitReason.OTHER.error("pod/tea-0", "FileStreamFailed", "Read it").inContainer("mongod");
    Diagnostic fullCrash =
        ExitReason.DISK_FULL
            .error("pod/tea-0", "FileStreamFailed", "Read it")
            .inContainer("mongod");

    assertThat(full.code()).isEqualTo(StatusCode.DISK_FULL);
    assertThat(full.remedy()).contains("setkeeper resize statefulset/tea --storage 200Gi");
    assertThat(Problems.rootCauses(Stream.of(full, otherCrash))).containsExactly(full, otherCrash);
    assertThat(Problems.rootCauses(Stream.of(full, fullCrash))).containsExactly(fullCrash);
  }

  private static Diagnostic problem(String condition, String probe) {
    return problem(condition, probe, "");
  }

  private static Diagnostic problem(String condition, String probe, String failovers) {
    JsonNode pod =
        read(
            """
            metadata:
              name: tea-0
              annotations:
                setkeeper.io/condition: %s since 2026-12-01T12:00:00Z
                setkeeper.io/disk-failovers: '%s'
                setkeeper.io/rule: recover-from-stall
                setkeeper.io/decision: Waiting for a working majority
            spec: {containers: [{name: mongod, command: [mongod, --replSet, rs0], %s}]}
            """
                .formatted(condition, failovers, probe));
    JsonNode pvc =
        read("{metadata: {name: data-tea-0}, spec: {resources: {requests: {storage: 100Gi}}}}");
    SetObjects set =
        new SetObjects(
            Objects.statefulSet(1, "tea"), List.of(pod), List.of(pvc), List.of(), List.of());
    return new ConditionProblems(set, COMMANDS).of(new PodObject(pod)).orElseThrow();
  }
}
