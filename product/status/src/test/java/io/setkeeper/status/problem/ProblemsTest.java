package io.setkeeper.status.problem;

import static io.setkeeper.status.problem.Objects.COMMANDS;
import static io.setkeeper.status.problem.Objects.causes;
import static io.setkeeper.status.problem.Objects.event;
import static io.setkeeper.status.problem.Objects.pod;
import static io.setkeeper.status.problem.Objects.read;
import static io.setkeeper.status.problem.Objects.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.status.problem.ContainerProblems.LastLines;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What a StatefulSet's objects say about why it does not become healthy. */
class ProblemsTest {
  private static final String CRASHED =
      "containerStatuses: [{name: mongod, restartCount: %d, state: {waiting: {reason:"
          + " CrashLoopBackOff}}, lastState: {terminated: {exitCode: 2, startedAt:"
          + " '2026-12-01T11:00:00Z'}}}]";

  private static SetObjects withPvc(String fields, ObjectEvent... events) {
    JsonNode pvc = read("{metadata: {name: data, uid: data}, " + fields + "}");
    return new SetObjects(
        Objects.statefulSet(1, "tea"),
        List.of(),
        List.of(pvc),
        List.of("standard"),
        List.of(events));
  }

  private static Stream<Diagnostic> containers(JsonNode pod, String log, ObjectEvent... events) {
    return new ContainerProblems(set(List.of(pod), events), _ -> log, COMMANDS).of(pod);
  }

  @Test
  void aPvcWhoseStorageClassIsMissingNamesIt() {
    SetObjects set =
        withPvc(
            "spec: {storageClassName: fast}, status: {phase: Pending}",
            event("data", "ProvisioningFailed", "storageclass \"fast\" not found"));

    assertThat(PvcProblems.of(set))
        .containsExactly(
            StatusCode.PVC_UNBOUND.error(
                "persistentvolumeclaim/data",
                "the PVC is not bound: storageclass \"fast\" not found",
                "Create the StorageClass fast, or specify another one in statefulset/tea;"
                    + " available: standard"));
  }

  @Test
  void aNewPvcAndABoundOneHaveNoProblem() {
    ObjectEvent old = event("data", "ProvisioningFailed", "not yet");

    assertThat(PvcProblems.of(withPvc("status: {phase: Pending}"))).isEmpty();
    assertThat(PvcProblems.of(withPvc("status: {phase: Bound}", old))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ImagePullBackOff",
        "ImageInspectError",
        "CreateContainerConfigError",
        "RunContainerError"
      })
  void aContainerThatCannotStartSaysWhyAndWaitingIsOfNoUse(String reason) {
    JsonNode pod =
        pod(
            "containerStatuses: [{name: mongod, state: {waiting: {reason: %s, message: no x}}}]"
                .formatted(reason));

    assertThat(containers(pod, ""))
        .singleElement()
        .matches(Diagnostic::lasting)
        .extracting(Diagnostic::cause)
        .isEqualTo("the container mongod can't run: no x");
  }

  @Test
  void aCrashLoopIsNamedBeforeTheKubeletCallsItOne() {
    String ended =
        "containerStatuses: [{name: mongod, restartCount: 1, state: {terminated: {exitCode: 3}},"
            + " lastState: {terminated: {exitCode: %d}}}]";

    assertThat(containers(pod(ended.formatted(2)), ""))
        .extracting(Diagnostic::cause)
        .containsExactly("the container mongod keeps crashing, with exit code 3");
    assertThat(containers(pod(ended.formatted(0)), "")).isEmpty();
  }

  @Test
  void aContainerThatEndsAgainAndAgainShowsItsLastWords() {
    Diagnostic problem =
        containers(pod(CRASHED.formatted(1)), "begun\nno such flag\n").findAny().get();

    assertThat(problem.cause()).isEqualTo("the container mongod keeps crashing, with exit code 2");
    assertThat(problem.log()).containsExactly("begun", "no such flag");
    assertThat(problem.remedy()).endsWith("setkeeper logs tea-0 -c mongod --state /srv/box");
    assertThat(problem.lasting()).isFalse();
    assertThat(containers(pod(CRASHED.formatted(3)), "")).allMatch(Diagnostic::lasting);
  }

  @Test
  void aMongodThatEndsAgainAndAgainSaysWhyAndWhatToDo() {
    JsonNode pod =
        read(
            "{metadata: {name: tea-0}, spec: {containers: [{name: mongod, command: [mongod,"
                + " --replSet, rs0]}]}, status: {"
                + CRASHED.formatted(1)
                + "}}");

    assertThat(containers(pod, "Error parsing command line: unrecognised option '--x'\n"))
        .singleElement()
        .satisfies(problem -> {
          assertThat(problem.cause())
              .isEqualTo(
                  "the container mongod keeps crashing, because it does not accept its"
                      + " options: unrecognised option '--x'");
          assertThat(problem.remedy())
              .startsWith("Correct them in the StatefulSet")
              .endsWith("setkeeper logs tea-0 -c mongod --state /srv/box");
        });
  }

  @Test
  void aRouterThatWasShutDownTwiceIsNotCrashing() {
    String router =
        "{metadata: {name: tea-0}, spec: {containers: [{name: mongod, command: [mongos]}]},"
            + " status: {"
            + CRASHED.formatted(3)
            + "}}";

    assertThat(containers(read(router.replace("exitCode: 2", "exitCode: 0")), ""))
        .singleElement()
        .matches(problem -> !problem.lasting())
        .extracting(Diagnostic::cause)
        .isEqualTo("the router was shut down again, and the kubelet delays its start");
    assertThat(causes(containers(read(router), "")))
        .containsExactly("pod/tea-0: the container mongod keeps crashing, with exit code 2");
  }

  @Test
  void aContainerThatIsEndedForItsProbeNamesTheProbe() {
    assertThat(
            causes(
                containers(
                    pod(CRASHED.formatted(1)),
                    "",
                    event("tea-0", "Unhealthy", "Liveness probe failed: HTTP 500"),
                    event("tea-0", "Killing", "Container mongod failed liveness probe"))))
        .containsExactly(
            "pod/tea-0: the container mongod keeps crashing, because its liveness probe fails:"
                + " HTTP 500");
  }

  @Test
  void aProbeIsNotBlamedForAContainerThatCrashesWhileItStarts() {
    ObjectEvent failed = event("tea-0", "Unhealthy", "Startup probe failed: connection refused");

    assertThat(causes(containers(pod(CRASHED.formatted(1)), "", failed)))
        .containsExactly("pod/tea-0: the container mongod keeps crashing, with exit code 2");
  }

  @Test
  void aContainerThatIsNotReadyNamesTheProbeThatFailsInThisRun() {
    String running =
        "containerStatuses: [{name: mongod, ready: false, state: {running: {startedAt:"
            + " '2026-12-01T%s:00:00Z'}}}]";
    ObjectEvent failed = event("tea-0", "Unhealthy", "Readiness probe failed: refused");
    JsonNode now = pod(running.formatted("11"));
    JsonNode later = pod(running.formatted("13"));

    assertThat(causes(new ProbeProblems(set(List.of(now), failed), COMMANDS, Instant.MAX).of(now)))
        .containsExactly(
            "pod/tea-0: the container mongod is not ready, because its readiness probe fails:"
                + " refused");
    assertThat(new ProbeProblems(set(List.of(later), failed), COMMANDS, Instant.MAX).of(later))
        .isEmpty();
  }

  @Test
  void aPodThatNoNodeTakesSaysWhy() {
    String condition = "conditions: [{type: PodScheduled, reason: Unschedulable, message: '%s'}]";
    JsonNode tooBig = pod(condition.formatted("0/3 nodes are available: 3 Insufficient cpu."));
    JsonNode early =
        pod(condition.formatted("pod has unbound immediate PersistentVolumeClaims: data"));

    assertThat(
            PodProblems.unscheduled(set(List.of(tooBig)), tooBig, COMMANDS).map(Diagnostic::cause))
        .contains("the pod can't be scheduled: 0/3 nodes are available: 3 Insufficient cpu.");
    assertThat(PodProblems.unscheduled(set(List.of(early)), early, COMMANDS)).isEmpty();
  }

  @Test
  void theRemedyIsToUncordonOnlyIfAllNodesAreCordoned() {
    assertThat(remedy("0/1 nodes are available: 1 node(s) were unschedulable"))
        .contains("kubectl uncordon NODE --kubeconfig /srv/box/");
    assertThat(remedy("0/5 nodes are available: 1 node(s) were unschedulable, 4 Insufficient cpu."))
        .startsWith("Change the resource requests");
  }

  private static String remedy(String unschedulable) {
    JsonNode pod = pod("conditions: [{reason: Unschedulable, message: '" + unschedulable + "'}]");
    return PodProblems.unscheduled(set(List.of(pod)), pod, COMMANDS).orElseThrow().remedy();
  }

  @Test
  void aPodThatCannotBeCreatedSaysWhy() {
    ObjectEvent quota = event("tea", "FailedCreate", "exceeded quota");

    assertThat(PodProblems.missing(set(List.of(), quota)).map(Diagnostic::cause))
        .isEqualTo(Optional.of("a pod can't be created: exceeded quota"));
    assertThat(PodProblems.missing(set(List.of(pod("")), quota))).isEmpty();
  }

  @Test
  void theErrorsOfAMongodAreFoundAboveItsLastLines() {
    String log =
        """
        {"s":"I",  "msg":"Starting"}
        {"s":"E","msg":"Failed to start","attr":{"error":"DBPathInUse"}}
        {"s":"I","msg":"Shutting down"}
        """;

    assertThat(LastLines.of(log)).containsExactly("Failed to start: DBPathInUse");
    assertThat(LastLines.of("1\n2\n\n3\n4\n")).containsExactly("2", "3", "4");
    assertThat(LastLines.of("Failure code: OTHER_DATA\nIt has data"))
        .containsExactly("It has data");
  }
}
