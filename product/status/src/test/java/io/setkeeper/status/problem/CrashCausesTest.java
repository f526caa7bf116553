package io.setkeeper.status.problem;

import static io.setkeeper.status.problem.Objects.COMMANDS;
import static io.setkeeper.status.problem.Objects.read;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.DataFault;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.json.Json;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The causes of a mongod's crashes. The recorded logs have the errors of MongoDB 8.0. */
class CrashCausesTest {
  private static final int ABORTED = 134;

  private static String recorded(String name) throws IOException {
    try (var log = requireNonNull(CrashCausesTest.class.getResourceAsStream(name + ".jsonl"))) {
      return new String(log.readAllBytes(), UTF_8);
    }
  }

  private static String error(String component, String text) {
    return Json.object().put("s", "E").put("c", component).put("msg", text) + "\n";
  }

  private static Diagnostic crash(String log) {
    return crash(log, ABORTED, 1, 3);
  }

  private static Diagnostic crash(String log, int exitCode, int restarts, int members) {
    JsonNode pod =
        read(
            """
            metadata: {name: tea-0, uid: first}
            spec: {containers: [{name: mongod, command: [mongod, --replSet, rs0]}]}
            status:
              containerStatuses:
              - name: mongod
                restartCount: %d
                state: {waiting: {reason: CrashLoopBackOff}}
                lastState: {terminated: {exitCode: %d}}
            """
                .formatted(restarts, exitCode));
    JsonNode ready =
        read("{metadata: {name: tea-1}, status: {conditions: [{type: Ready, status: 'True'}]}}");
    JsonNode pvc =
        read("{metadata: {name: data-tea-0}, spec: {resources: {requests: {storage: 100Gi}}}}");
    SetObjects set =
        new SetObjects(
            Objects.statefulSet(members, "tea"),
            members == 1 ? List.of(pod) : List.of(pod, ready),
            List.of(pvc),
            List.of(),
            List.of());
    return new ContainerProblems(set, _ -> log, COMMANDS).of(pod).findFirst().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "bad-block, collection-0-9527196471106231017.wt is corrupt",
    "bad-header, collection-0-9527196471106231017.wt is corrupt",
    "missing, collection-0-9527196471106231017.wt is missing",
    "truncated, _mdb_catalog.wt is truncated",
    "bad-turtle, WiredTiger.turtle is corrupt",
    "bad-metadata, the storage engine metadata file is corrupt"
  })
  void aDamagedFileIsNamedOnceWithTheCommandThatReplacesTheMember(String log, String damage)
      throws IOException {
    Diagnostic problem = crash(recorded(log));

    String evidence = "its data files are damaged: " + damage;
    assertThat(problem.fault())
        .contains(new DataFault("tea-0", "first", DataFault.Kind.DAMAGED, evidence));
    assertThat(problem.cause()).endsWith(evidence);
    assertThat(problem.log()).isEmpty();
    assertThat(problem.remedy())
        .contains(": setkeeper replace pod/tea-0 --initial-sync --state /srv/box\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "No space left on device",
        "Cannot allocate memory",
        "Too many open files",
        "Input/output error",
        "handle-open: open: Permission denied",
        "unsupported WiredTiger file version"
      })
  void anotherErrorBesideTheCorruptionLeavesNoEvidence(String other) throws IOException {
    assertThat(crash(error("WT", other) + recorded("bad-block")).fault()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 62, 132, 137})
  void anExitCodeWithAnotherMeaningLeavesNoEvidence(int exitCode) throws IOException {
    assertThat(crash(recorded("bad-block"), exitCode, 5, 3).fault()).isEmpty();
  }

  @Test
  void oneCrashAGuessAndAClientsWordsAreNoEvidence() throws IOException {
    assertThat(
            List.of(
                crash(recorded("bad-block"), ABORTED, 0, 3),
                crash(""),
                crash(error("STORAGE", "This may be due to data corruption")),
                crash(error("ACCESS", "Failed to authenticate: WiredTiger.wt is corrupt"))))
        .allMatch(it -> it.fault().isEmpty());
  }

  @Test
  void theOnlyMemberKeepsItsDamagedVolume() throws IOException {
    assertThat(crash(recorded("bad-block"), ABORTED, 1, 1).remedy())
        .startsWith("Keep its volume")
        .doesNotContain("replace");
  }

  @Test
  void aFullVolumeHasTheCommandThatDoublesIt() {
    assertThat(crash(error("WT", "No space left on device")).remedy())
        .contains(": setkeeper resize statefulset/tea --storage 200Gi --state /srv/box\n");
  }

  @Test
  void theLastLinesOfALogHaveNoHexDump() throws IOException {
    assertThat(ContainerProblems.LastLines.of(recorded("bad-block")))
        .hasSize(2)
        .noneMatch(it -> it.contains("chunk"));
  }

  @Test
  void anExpiredCertificateIsReportedOnlyForItsSecret() {
    Diagnostic secret =
        StatusCode.CERTIFICATE_EXPIRED.error("secret/tea-tls", "expired", "Renew it");
    Diagnostic crash =
        crash(error("CONTROL", "The provided SSL certificate is expired or not yet valid"));
    Diagnostic probe = StatusCode.PROBE_FAILED.error("pod/tea-0", "not ready", "Wait");

    assertThat(Problems.rootCauses(Stream.of(secret, crash, probe))).containsExactly(secret);
    assertThat(Problems.rootCauses(Stream.of(crash, probe))).containsExactly(crash);
    assertThat(Problems.rootCauses(Stream.of(secret, probe))).containsExactly(secret, probe);
  }
}
