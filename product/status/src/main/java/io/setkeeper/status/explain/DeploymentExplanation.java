package io.setkeeper.status.explain;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.quorum.NodeFailure;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.check.Checks;
import io.setkeeper.manifests.check.FindingText;
import io.setkeeper.manifests.check.Scope;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.NamespaceObjects;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.remote.cluster.SetReader;
import io.setkeeper.status.ClusterStatus;
import io.setkeeper.status.ClusterStatusReader;
import io.setkeeper.status.diagnosis.DiagnosisReader;
import io.setkeeper.status.diagnosis.Target;
import io.setkeeper.status.migration.MigrationStatus;
import io.setkeeper.status.problem.CredentialsProblem;
import io.setkeeper.status.problem.ProblemReader;
import io.setkeeper.status.problem.Problems;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.status.standby.StandbyStatus;
import io.setkeeper.status.view.ClusterTable;
import io.setkeeper.status.vitals.MemberRollbacks;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The output of {@code explain}: a deployment's next change, its problems, and its manifests'
 * faults.
 */
public record DeploymentExplanation(ObjectNode json, List<String> lines) {
  /** Reads the deployment with the credentials and TLS settings of this process's environment. */
  public static DeploymentExplanation read(MongoDeployment deployment) {
    return switch (deployment) {
      case MongoDeployment.ReplicaSet set -> ofSet(set);
      case MongoDeployment.Sharded cluster -> {
        try (ClusterStatusReader reader = ClusterStatusReader.open(cluster)) {
          ClusterStatus status = reader.diagnose();
          yield of(
              cluster,
              status.json(),
              ClusterTable.explanation(status, cluster.runtime()),
              status.problems());
        }
      }
    };
  }

  private static DeploymentExplanation of(
      MongoDeployment deployment, ObjectNode json, List<String> text, List<Diagnostic> problems) {
    Scope scope = NamespaceObjects.of(deployment);
    List<Diagnostic> findings =
        deployment.runtime().isLocal() ? Checks.runInSandbox(scope) : Checks.run(scope);
    json.putArray("problems").addAll(problems.stream().map(Problems::json).toList());
    json.putArray("findings").addAll(findings.stream().map(FindingText::json).toList());
    List<String> lines = new ArrayList<>(text);
    lines.addAll(Problems.lines(problems));
    for (Diagnostic rollback : rollbacks(deployment)) {
      Json.list(json, "rollbacks").add(Problems.json(rollback));
      lines.addAll(rollback.lines());
    }
    findings.forEach(it -> lines.addAll(FindingText.lines(it)));
    return new DeploymentExplanation(json, List.copyOf(lines));
  }

  private static List<Diagnostic> rollbacks(MongoDeployment deployment) {
    return MemberRollbacks.warnings(
        deployment.replicaSets().stream()
            .flatMap(it -> it.pods(deployment.kube()).stream())
            .toList(),
        new RemedyCommands(deployment.runtime(), deployment.namespace()),
        Instant.now());
  }

  /** Unlike a status, this also explains a set whose members the caller may not reach. */
  private static DeploymentExplanation ofSet(MongoDeployment.ReplicaSet opened) {
    MongodAccess access = opened.access();
    try (SetReader reader = SetReader.open(opened.kube(), opened.runtime(), opened.set(), access)) {
      return ofSet(opened, reader);
    } catch (IllegalArgumentException e) {
      throw Access.unusable(e);
    }
  }

  private static DeploymentExplanation ofSet(MongoDeployment.ReplicaSet opened, SetReader reader) {
    MongoSet set = opened.set();
    Snapshot snapshot = reader.snapshot();
    List<Diagnostic> problems =
        new ArrayList<>(
            new DiagnosisReader(opened.kube(), opened.runtime(), set.namespace())
                .read(List.of(set), Target.of(snapshot, reader::send), Instant.now()));
    if (reader.lacksCredentials()) {
      problems.add(CredentialsProblem.of(set));
    }
    if (snapshot.statefulSet() instanceof StatefulSetView.Unknown(String why)) {
      throw new CommandException(
          "The replica set can't be explained: " + why, "Read from: " + opened.runtime());
    }
    SetExplanation explanation =
        SetExplanation.of(
            opened.runtime().toString(),
            Instant.now(),
            set.namespace(),
            set.name(),
            set.setName(),
            snapshot,
            snapshot.join().isEmpty()
                ? List.of()
                : set.pods(opened.kube()).stream().map(PodInfo::of).toList());
    problems.addAll(problems(opened, reader, explanation));
    ObjectNode json = ExplainJson.of(explanation);
    List<String> lines = new ArrayList<>(ExplainText.lines(explanation));
    RemedyCommands commands = new RemedyCommands(opened.runtime(), set.namespace());
    Optional<MigrationStatus> migration = MigrationStatus.of(snapshot, List.of(), commands);
    migration.ifPresent(it -> json.set("migration", it.json()));
    migration.map(MigrationStatus::lines).ifPresent(lines::addAll);
    StandbyStatus.of(explanation.snapshot(), explanation.explanation().decision(), commands)
        .ifPresent(standby -> {
          json.set("standby", standby.json());
          lines.add(standby.title());
          lines.addAll(Problems.lines(standby.warnings()));
          problems.removeIf(it -> standby.isCutOff() && it.is(StatusCode.PROBE_FAILED));
        });
    return of(opened, json, lines, Problems.rootCauses(problems.stream()));
  }

  private static List<Diagnostic> problems(
      MongoDeployment.ReplicaSet opened, SetReader reader, SetExplanation explanation) {
    if (explanation.explanation().decision() instanceof Decision.Converged
        && NodeFailure.of(explanation.snapshot(), explanation.at()).isEmpty()) {
      return List.of();
    }
    try {
      return new ProblemReader(opened.kube(), opened.runtime(), opened.set().namespace())
          .of(
              opened.set(),
              explanation.reason().what(),
              explanation.config().isPresent(),
              explanation.snapshot(),
              pod -> reader.send(pod, Mongods::isTooStale),
              explanation.at());
    } catch (ApiException notAllowed) {
      return List.of();
    }
  }
}
