package io.setkeeper.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.backup.SeedReport;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.kubernetes.exit.ExitReason;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.status.problem.Problems;
import io.setkeeper.status.problem.StatusCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a status leaves out, because a problem explains it. */
class SymptomsTest {
  private static Optional<String> obstacle(String podStatus, Diagnostic problem) {
    List<PodInfo> pods = List.of(new PodInfo("db-0", 0, podStatus, List.of()));
    SetStatus status = SetStatus.unknown("rs0").withProblems(List.of(problem));
    return new Symptoms(new StatusSnapshot(1, pods, Map.of(), status, Optional.empty())).obstacle();
  }

  @Test
  void anExpiredCertificateExplainsACrashButNotAPendingPod() {
    Diagnostic expired =
        StatusCode.CERTIFICATE_EXPIRED.error("secret/db-tls", "expired", "Renew it");

    assertThat(obstacle("CrashLoopBackOff", expired)).isEmpty();
    assertThat(obstacle("Pending", expired)).isPresent();
  }

  @Test
  void aFailingProbeExplainsNothing() {
    Diagnostic problem = ExitReason.OTHER.error("pod/db-0", "it fails", "Fix it");

    assertThat(obstacle("Running", problem)).isEmpty();
    assertThat(obstacle("Running", StatusCode.PROBE_FAILED.error("pod/db-0", "it fails", "Fix it")))
        .isPresent();
  }

  @Test
  void aProblemExplainsTheIssuesOfItsPodAndTheWaitForIt() {
    SetStatus status =
        SetStatus.unknown("rs0")
            .withMembers(
                List.of(
                    new SetStatus.MemberStatus(
                        0,
                        "db-0:27017",
                        Optional.of("db-0"),
                        "DOWN",
                        1,
                        1,
                        0,
                        OptionalLong.empty())))
            .withMemberIssues(
                List.of(
                    new SetStatus.Issue("db-0", "is DOWN"), new SetStatus.Issue("db-1", "is DOWN")))
            .withKeeper(
                new SetStatus.SidecarStatus(
                    Optional.empty(), "Any text", "", Optional.of("db-0"), false))
            .withProblems(List.of(StatusCode.NODE_FAILED.error("pod/db-0", "it fails", "Fix it")));
    Symptoms symptoms =
        new Symptoms(new StatusSnapshot(2, List.of(), Map.of(), status, Optional.empty()));

    assertThat(symptoms.issues()).containsExactly("db-1 is DOWN");
    assertThat(symptoms.obstacle()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "secret \"db-auth\" not found | 1",
        "couldn't find key password in Secret shop/db-auth | 1",
        "couldn't find key password in Secret shop/db-auth-2 | 2",
        "configmap \"db-auth\" not found | 2",
        "container has runAsNonRoot and image will run as root | 2"
      })
  void aMissingSecretExplainsOnlyTheContainersThatNeedIt(String message, int listed) {
    Diagnostic missing = StatusCode.DEPENDENCY_MISSING.error("secret/db-auth", "gone", "Apply it");
    Diagnostic effect = StatusCode.CONTAINER_CANNOT_RUN.error("pod/db-0", message, "Fix it");

    assertThat(Problems.rootCauses(Stream.of(missing, effect))).hasSize(listed).startsWith(missing);
    assertThat(obstacle("CreateContainerConfigError", missing)).isEmpty();
  }

  private static StatusSnapshot withUnreadyMember(String state, MemberSync... syncs) {
    SetStatus status =
        SetStatus.unknown("rs0")
            .withMembers(
                List.of(
                    new SetStatus.MemberStatus(
                        0,
                        "db-0:27017",
                        Optional.of("db-0"),
                        state,
                        0,
                        0,
                        1,
                        OptionalLong.empty())))
            .withMemberIssues(
                List.of(
                    new SetStatus.Issue("db-0", "is not ready: 1/2 Running"),
                    new SetStatus.Issue("db-0", "is " + state)))
            .withProblems(List.of(StatusCode.PROBE_FAILED.error("pod/db-0", "it fails", "Fix it")));
    return StatusSnapshot.blank("rs0").with(status.syncing(List.of(syncs)));
  }

  @Test
  void anInitialSyncExplainsWhyItsPodIsNotReady() {
    StatusSnapshot syncing = withUnreadyMember("STARTUP2");

    assertThat(syncing.problems()).isEmpty();
    assertThat(new Symptoms(syncing).issues()).containsExactly("db-0 is STARTUP2");
    assertThat(withUnreadyMember("SECONDARY").problems()).hasSize(1);
    assertThat(new Symptoms(withUnreadyMember("SECONDARY")).issues()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"RUNNING, DOWN", "SEEDED, RECOVERING", "INITIAL_SYNC, STARTUP2"})
  void aMemberThatReportsOnItsSyncIsNamedOnce(SeedReport.Phase phase, String state) {
    MemberSync sync = new MemberSync("db-0", new SeedReport(phase, "why"));
    StatusSnapshot snapshot = withUnreadyMember(state, sync);

    assertThat(snapshot.problems()).isEmpty();
    assertThat(new Symptoms(snapshot).issues()).containsExactly(sync.text());
  }

  @ParameterizedTest
  @CsvSource({"PASSWORD_REJECTED, 1", "CONFIG_PRIMARY_MISSING, 1", "DISK_SLOW, 2"})
  void unknownShardsAreListedOnlyWithoutTheirCause(StatusCode code, int listed) {
    Diagnostic cause = code.error("secret/db-auth", "it fails", "Fix it");
    Diagnostic effect = StatusCode.SHARDS_UNKNOWN.error("cluster/db", "no answer", "Look");

    assertThat(Problems.rootCauses(Stream.of(cause, effect))).hasSize(listed).startsWith(cause);
  }
}
