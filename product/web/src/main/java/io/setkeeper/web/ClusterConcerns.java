package io.setkeeper.web;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.status.ClusterSet;
import io.setkeeper.status.ClusterStatus;
import io.setkeeper.status.ClusterWarnings;
import io.setkeeper.status.RouterStatus;
import io.setkeeper.status.Routing;
import io.setkeeper.status.overview.SetRow.Condition;
import io.setkeeper.status.problem.Problems;
import io.setkeeper.status.problem.StatusCode;
import java.util.List;
import java.util.stream.Stream;

/** What a person should know about a sharded cluster, each with its remedy. Pure. */
record ClusterConcerns(ClusterStatus status) {
  Condition condition() {
    if (status.needed().anyMatch(ClusterSet::lacksCredentials)) {
      return Condition.UNKNOWN;
    }
    if (!status.healthy()) {
      return Condition.UNHEALTHY;
    }
    if (!status.problems().isEmpty()
        || ofUsers().findAny().isPresent()
        || !status.vitalWarnings().isEmpty()) {
      return Condition.PROBLEM;
    }
    return status.backupWarnings().isEmpty() ? Condition.HEALTHY : Condition.BACKUPS;
  }

  /** What is wrong now. */
  List<Diagnostic> problems() {
    return Stream.of(
            Problems.grouped(status.problems()).stream(),
            ofSets(),
            ofRouters(),
            ofUsers(),
            status.vitalWarnings().stream(),
            status.backupWarnings().stream())
        .flatMap(it -> it)
        .toList();
  }

  /** What could go wrong. */
  List<Diagnostic> warnings() {
    ClusterWarnings all = new ClusterWarnings(status);
    return Stream.of(all.version().stream(), all.risks().stream(), all.open().stream())
        .flatMap(it -> it)
        .toList();
  }

  /** The sets that are not healthy, although their objects show no cause. */
  private Stream<Diagnostic> ofSets() {
    List<String> named = status.problems().stream().map(Diagnostic::object).toList();
    return status
        .needed()
        .filter(
            it ->
                !it.status().healthy()
                    && !it.status().onlySeeds()
                    && it.status().problems().isEmpty()
                    && !named.contains("statefulset/" + it.name()))
        .map(
            it ->
                Concerns.unhealthy(
                    it.status(), it.name() + ": ", status.routing().command("explain", it.name())));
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
            .map(
                it ->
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

  private Stream<Diagnostic> ofUsers() {
    return status.needed().flatMap(it -> Concerns.ofUsers(it.status()));
  }
}
