package io.setkeeper.cli;

import io.setkeeper.core.reconcile.Decision;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.check.Checks;
import io.setkeeper.manifests.check.Finding;
import io.setkeeper.manifests.check.FindingText;
import io.setkeeper.manifests.check.Scope;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.ApiRefusal;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.NamespaceObjects;
import io.setkeeper.remote.cluster.SetReader;
import io.setkeeper.status.explain.ExplainJson;
import io.setkeeper.status.explain.ExplainText;
import io.setkeeper.status.explain.SetExplanation;
import io.setkeeper.status.problem.LoginProblem;
import io.setkeeper.status.problem.Problem;
import io.setkeeper.status.problem.ProblemJson;
import io.setkeeper.status.problem.ProblemReader;
import io.setkeeper.status.problem.ProblemText;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code setkeeper explain}. */
@Command(
    name = "explain",
    description = {
      "Shows the state of a replica set, and what its sidecar would do next and why. Changes"
          + " nothing.",
      "Works on the sandbox by default. With --context or --kubeconfig, it works on a Kubernetes"
          + " cluster, and reaches the mongods through the API server's port-forward, or else at"
          + " their pods' addresses.",
      "If the mongods require a login or TLS, set the sidecar's variables in this command's"
          + " environment: MONGODB_USERNAME, MONGODB_PASSWORD, MONGO_SSL_ENABLED, MONGO_TLS_CA and"
          + " so on."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:the set was explained, healthy or not", "2:failed; the message says why"})
final class ExplainVerb implements Callable<Integer> {
  private final PrintWriter out;
  @Mixin private SetOption set = new SetOption();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "text|json",
      description = "The output format.")
  private OutputFormat format = OutputFormat.text;

  ExplainVerb(PrintWriter out) {
    this.out = out;
  }

  @Override
  public Integer call() throws InterruptedException {
    Explained explained = set.with(ClusterRights.TO_READ, ExplainVerb::explained);
    if (format == OutputFormat.json) {
      ObjectNode json = ExplainJson.of(explained.explanation());
      json.set("problems", ProblemJson.of(explained.problems()));
      ArrayNode findings = json.putArray("findings");
      explained.findings().forEach(finding -> findings.add(FindingText.json(finding)));
      out.println(json.toPrettyString());
    } else {
      ExplainText.lines(explained.explanation()).forEach(out::println);
      ProblemText.of(explained.problems()).stream()
          .flatMap(problem -> problem.lines().stream())
          .forEach(out::println);
      explained.findings().stream()
          .flatMap(finding -> FindingText.lines(finding).stream())
          .forEach(out::println);
    }
    return ExitCode.OK;
  }

  /**
   * An explanation, with what a person has to correct.
   *
   * @param problems why the set is not whole, as far as its objects show it
   * @param findings the faults of the set's manifests that matter where it runs
   */
  private record Explained(
      SetExplanation explanation, List<Problem> problems, List<Finding> findings) {}

  private static Explained explained(SetOption.Opened opened) {
    Reading reading = read(opened);
    SetExplanation explanation = explain(opened, reading.snapshot());
    return new Explained(
        explanation,
        Stream.concat(
                reading.lacksLogin() ? Stream.of(LoginProblem.of(opened.set())) : Stream.empty(),
                problems(opened, explanation).stream())
            .toList(),
        findings(opened));
  }

  private static List<Problem> problems(SetOption.Opened opened, SetExplanation explanation) {
    if (explanation.explanation().decision() instanceof Decision.Converged) {
      return List.of();
    }
    try {
      return new ProblemReader(opened.kube(), opened.place(), opened.set().namespace())
          .of(opened.set(), explanation.reason().what(), explanation.config().isPresent());
    } catch (ApiRefusal notAllowed) {
      return List.of();
    }
  }

  private static List<Finding> findings(SetOption.Opened opened) {
    Scope scope =
        NamespaceObjects.of(opened.kube(), opened.set(), "namespace " + opened.set().namespace());
    return opened.place().isLocal() ? Checks.runInSandbox(scope) : Checks.run(scope);
  }

  private static SetExplanation explain(SetOption.Opened opened, Snapshot snapshot) {
    MongoSet set = opened.set();
    if (snapshot.statefulSet() instanceof StatefulSetView.Unknown(String why)) {
      throw new Refusal(
          "The replica set can't be explained: " + why, "Read from: " + opened.place());
    }
    return SetExplanation.of(
        opened.place().toString(),
        Instant.now(),
        set.namespace(),
        set.name(),
        set.setName(),
        snapshot);
  }

  /**
   * The state of a replica set.
   *
   * @param lacksLogin whether a mongod requires a login, and this command has none
   */
  private record Reading(Snapshot snapshot, boolean lacksLogin) {}

  private static Reading read(SetOption.Opened opened) {
    try (SetReader reader =
        SetReader.open(
            opened.kube(),
            opened.place(),
            opened.set(),
            Access.at(opened.place(), opened.set(), Environment.ofProcess()))) {
      Snapshot snapshot = reader.snapshot();
      return new Reading(snapshot, reader.lacksLogin());
    } catch (IllegalArgumentException e) {
      throw Access.unusable(e);
    }
  }
}
