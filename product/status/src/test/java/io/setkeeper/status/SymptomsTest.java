package io.setkeeper.status;

import static org.assertj.core.api.Assertions.assertThat;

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
                new SetStatus.SidecarStatus(Optional.empty(), "Any text", "", Optional.of("db-0")))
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
}
