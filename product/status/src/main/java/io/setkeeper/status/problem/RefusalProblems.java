package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.Optional;

/**
 * The problem of a change that the sidecar has decided on, and that MongoDB refuses. Pure.
 *
 * @param set the StatefulSet with its Events
 * @param mongo the replica set
 * @param domain the domain of the cluster's names; empty if it is not known
 */
record RefusalProblems(SetObjects set, MongoSet mongo, Optional<String> domain) {
  /** The component that writes the sidecars' Events. */
  private static final String SIDECAR = "setkeeper";

  private static final String REFUSED = " -> refused: ";

  /**
   * The problem.
   *
   * @param decision what the sidecar does now; an Event about another change is out of date
   * @param formed whether the replica set is initiated
   */
  Optional<Diagnostic> of(String decision, boolean formed) {
    return ObjectEvent.latest(
            set.events(),
            set.statefulSet(),
            event ->
                event.component().equals(SIDECAR)
                    && event.message().startsWith(decision + ": ")
                    && event.message().contains(REFUSED))
        .filter(_ -> !decision.isEmpty())
        .map(event -> problem(decision, formed, event.message()));
  }

  private Diagnostic problem(String decision, boolean formed, String message) {
    String answer = message.substring(message.lastIndexOf(REFUSED) + REFUSED.length());
    return otherService()
        .or(this::otherDomain)
        .filter(_ -> !formed)
        .orElseGet(() ->
            StatusCode.RECONFIG_REFUSED.error(
                set.name(),
                "MongoDB refuses a change: %s (%s)".formatted(answer, decision),
                "After you fix the cause, the sidecar retries the change"));
  }

  /** A pod has a name only in the Service that its StatefulSet names. */
  private Optional<Diagnostic> otherService() {
    String governing = Json.text(set.statefulSet(), "spec", "serviceName");
    return governing.isEmpty() || governing.equals(mongo.service())
        ? Optional.empty()
        : Optional.of(
            unresolved(
                "the pods get their DNS names from the Service %s, but the sidecars use %s"
                    .formatted(governing, mongo.service()),
                "Set KUBERNETES_MONGO_SERVICE_NAME to %s in %s, or remove the variable"
                    .formatted(governing, set.name())));
  }

  private Optional<Diagnostic> otherDomain() {
    return domain
        .filter(known -> !known.equals(mongo.domain()))
        .map(known ->
            unresolved(
                "the cluster domain is %s, but the sidecars use %s"
                    .formatted(known, mongo.domain()),
                "Set KUBERNETES_CLUSTER_DOMAIN to %s in %s, or remove the variable"
                    .formatted(known, set.name())));
  }

  private Diagnostic unresolved(String why, String remedy) {
    return StatusCode.NAMES_UNRESOLVED
        .error(
            set.name(),
            "the replica set can't be initiated, because the members' names do not resolve: " + why,
            remedy)
        .untilSolved();
  }
}
