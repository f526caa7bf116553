package io.setkeeper.status;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.kubernetes.exit.ExitReason;
import io.setkeeper.remote.cluster.PodInfo;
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
        .filter(issue -> !isExplained(issue.member()) && !followsFromSync(issue))
        .map(SetStatus.Issue::text)
        .toList();
  }

  /** The report on a sync says more than the member's state, and that more than its readiness. */
  private boolean followsFromSync(SetStatus.Issue issue) {
    SetStatus status = snapshot.status();
    return status.syncs().stream()
        .filter(it -> it.pod().equals(issue.member()))
        .findFirst()
        .map(it -> !it.issue().equals(issue))
        .orElse(
            status.isSyncing(issue.member())
                && issue.state().startsWith(SetStatus.Issue.NOT_READY));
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

  private boolean isExplained(String pod) {
    return isExplained(pod, snapshot.pods(), snapshot.problems());
  }

  /** Whether a problem says why a pod does not work. A failing probe is itself a symptom. */
  static boolean isExplained(String pod, List<PodInfo> pods, List<Diagnostic> problems) {
    return problems.stream()
            .anyMatch(it -> it.object().equals("pod/" + pod) && !it.is(StatusCode.PROBE_FAILED))
        || pods.stream()
            .filter(it -> it.name().equals(pod))
            .anyMatch(it -> problems.stream().anyMatch(problem -> causes(problem, it)));
  }

  /** These failures of a pod are reported as a problem of a Secret or a ConfigMap. */
  private static boolean causes(Diagnostic problem, PodInfo pod) {
    return switch (pod.status()) {
      case "CrashLoopBackOff", "Error" ->
          Problems.isOfTlsSecret(problem) || problem.is(ExitReason.CERTIFICATE);
      case "CreateContainerConfigError", "Init:CreateContainerConfigError" ->
          problem.is(StatusCode.DEPENDENCY_MISSING);
      default -> false;
    };
  }
}
