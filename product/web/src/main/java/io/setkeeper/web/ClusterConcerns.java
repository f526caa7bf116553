package io.setkeeper.web;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.status.ClusterSet;
import io.setkeeper.status.ClusterStatus;
import io.setkeeper.status.Findings;
import io.setkeeper.status.RouterStatus;
import io.setkeeper.status.Routing;
import io.setkeeper.status.overview.SetRow.Condition;
import io.setkeeper.status.problem.StatusCode;
import java.util.List;
import java.util.stream.Stream;

/** What a person should know about a sharded cluster, each with its remedy. Pure. */
record ClusterConcerns(ClusterStatus status) {
  Condition condition() {
    if (status.needed().anyMatch(ClusterSet::lacksCredentials)) {
      return Condition.UNKNOWN;
    }
    if (!status.healthy() && !status.isChanging()) {
      return Condition.UNHEALTHY;
    }
    Findings findings = Findings.of(status);
    Condition condition = Condition.ofHealthy(findings, findings.backups());
    return status.isChanging() ? condition.whileChanging() : condition;
  }

  /** What is wrong now. */
  List<Diagnostic> problems() {
    Findings findings = Findings.of(status);
    return Stream.of(findings.problems().stream(), ofSets(), ofRouters(), findings.users().stream())
        .flatMap(it -> it)
        .toList();
  }

  /** What could go wrong. */
  List<Diagnostic> warnings() {
    return Findings.of(status).warnings();
  }

  /** The sets that are not healthy, although their objects show no cause. */
  private Stream<Diagnostic> ofSets() {
    List<String> named = status.problems().stream().map(Diagnostic::object).toList();
    return status
        .needed()
        .filter(it ->
            !it.status().healthy()
                && !it.status().onlySeeds()
                && !it.status().isChanging()
                && it.status().problems().isEmpty()
                && !named.contains("statefulset/" + it.name()))
        .map(it ->
            Concerns.unhealthy(
                it.state(), it.name() + ": ", status.routing().command("explain", it.name())));
  }

  private Stream<Diagnostic> ofRouters() {
    Routing routing = status.routing();
    List<String> issues = routing.routerIssues().toList();
    if (issues.isEmpty()
        || !routing.podProblems().isEmpty()
        || issues.size() == status.routers().stream().filter(this::isDiagnosed).count()
        || status.snapshot().known().isEmpty()) {
      return Stream.empty();
    }
    String remedy =
        status.routers().stream()
            .filter(it -> !it.serves())
            .findFirst()
            .map(it ->
                "If this persists, read the router's log: setkeeper logs "
                    + it.pod().name()
                    + routing.options())
            .orElse("Wait for the StatefulSet to create the remaining pods");
    return Stream.of(StatusCode.ROUTER_UNAVAILABLE.error(String.join("\n", issues), remedy));
  }

  private boolean isDiagnosed(RouterStatus router) {
    return status.diagnosis().stream()
        .anyMatch(it -> it.object().equals("pod/" + router.pod().name()));
  }
}
