package io.setkeeper.status;

import io.setkeeper.kubernetes.exit.ExitReason;
import io.setkeeper.status.problem.Problems;
import io.setkeeper.status.problem.StatusCode;
import java.util.List;
import java.util.Optional;

/**
 * The signs of an unhealthy replica set that none of its problems explains. Text for people has
 * only these beside the problems; JSON has all. Pure.
 */
public record Symptoms(StatusSnapshot snapshot) {
  /** The issues of the members whose pods have no known problem. */
  public List<String> issues() {
    return snapshot.status().memberIssues().stream()
        .filter(issue -> !isExplained(issue.member()))
        .map(SetStatus.Issue::text)
        .toList();
  }

  /** What the sidecars do or wait for; empty if they only wait for a problem to be solved. */
  public Optional<String> obstacle() {
    SetStatus status = snapshot.status();

    boolean isEffect =
        status.members().isEmpty()
            ? !status.problems().isEmpty()
                && snapshot.pods().stream().allMatch(it -> isExplained(it.name()))
            : status.keeper().awaited().filter(this::isExplained).isPresent();
    return isEffect ? Optional.empty() : Optional.of(status.obstacle());
  }

  /** The crashes on an unusable certificate are reported as a problem of its Secret. */
  private boolean crashesOnItsCertificate(String pod) {
    return snapshot.problems().stream()
            .anyMatch(it -> Problems.isOfTlsSecret(it) || it.is(ExitReason.CERTIFICATE))
        && snapshot.pods().stream()
            .anyMatch(it -> it.name().equals(pod) && it.status().matches("CrashLoopBackOff|Error"));
  }

  /** A failing probe is itself a symptom. */
  private boolean isExplained(String pod) {
    return crashesOnItsCertificate(pod)
        || snapshot.problems().stream()
            .anyMatch(it -> it.object().equals("pod/" + pod) && !it.is(StatusCode.PROBE_FAILED));
  }
}
