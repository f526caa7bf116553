package io.setkeeper.status;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.status.problem.Problems;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The diagnostics of a deployment, divided into problems and warnings. {@code status} and the web
 * UI both take that division from here. Pure.
 *
 * @param problems those of its objects, one for each cause
 * @param users the problems of its declared users and roles
 * @param operational the warnings about its standby and its vital signs
 * @param backups the warnings about its backups
 * @param version the warning about its MongoDB version
 * @param risks the warnings about what one failure would stop
 * @param open the protections that it lacks
 */
public record Findings(
    List<Diagnostic> problems,
    List<Diagnostic> users,
    List<Diagnostic> operational,
    List<Diagnostic> backups,
    Optional<Diagnostic> version,
    List<Diagnostic> risks,
    List<Diagnostic> open) {
  /** The findings about a replica set or a sharded cluster. */
  public static Findings of(DeploymentStatus deployment) {
    return switch (deployment) {
      case StatusSnapshot set ->
          new Findings(
              Problems.grouped(set.problems()),
              ofUsers(set.status()).toList(),
              set.operationalWarnings(),
              set.status().backup().map(BackupStatus::warnings).orElse(List.of()),
              set.status().versionWarning(),
              set.status().risks().warnings(),
              set.status().open());
      case ClusterStatus cluster -> {
        ClusterWarnings own = new ClusterWarnings(cluster);
        yield new Findings(
            Problems.grouped(cluster.problems()),
            cluster.needed().flatMap(it -> ofUsers(it.status())).toList(),
            cluster.vitalWarnings(),
            cluster.backupWarnings(),
            own.version(),
            own.risks(),
            own.open());
      }
    };
  }

  private static Stream<Diagnostic> ofUsers(SetStatus status) {
    return status.users().stream()
        .filter(it -> it.state() == UserStatus.State.PROBLEM)
        .map(it -> CheckCode.USERS.error("A declared user or role can't be applied", it.text()));
  }

  public boolean hasProblem() {
    return !problems.isEmpty() || !users.isEmpty();
  }

  /** The warnings about its present state, without those about how it is set up. */
  public List<Diagnostic> stateWarnings() {
    return Stream.of(operational.stream(), backups.stream(), version.stream())
        .flatMap(it -> it)
        .toList();
  }

  /** All warnings, the most urgent first. */
  public List<Diagnostic> warnings() {
    return Stream.of(stateWarnings(), risks, open).flatMap(List::stream).toList();
  }
}
