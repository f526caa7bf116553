package io.setkeeper.web;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.diagnostic.SidecarCode;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.explain.SetExplanation;
import io.setkeeper.status.overview.SetSummary;
import io.setkeeper.status.problem.Problems;
import io.setkeeper.status.problem.StatusCode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** What a person should know about a set, each with a command that solves it or says more. Pure. */
record Concerns(SetDetail detail) {
  /** What is wrong now. */
  List<ObjectNode> problems() {
    List<ObjectNode> all =
        new ArrayList<>(
            detail.members().map(this::ofMembers).orElseGet(() -> List.of(unreadable())));
    detail.members().stream().flatMap(this::ofAnnotations).forEach(all::add);
    detail.members().stream()
        .flatMap(it -> ofUsers(it.state().status()))
        .forEach(it -> all.add(json(it)));
    detail.row().summary().vitalWarnings().forEach(it -> all.add(json(it)));
    List<RemedyStep> remedy =
        List.of(
            new RemedyStep("List the backups in the repository:", detail.command("backup list")),
            new RemedyStep(
                "After you fix the cause, take a new base backup:", detail.command("backup now")));
    detail.row().backupFaults(detail.at()).forEach(fault -> all.add(json(fault, remedy)));
    return all;
  }

  /** What could go wrong. */
  List<ObjectNode> warnings() {
    RemedyStep nodes =
        new RemedyStep(
            "Spread the voting members across nodes and zones"
                + " (docs/deploy/scheduling.md#single-points-of-failure). See where they run:",
            detail.kubectl("get pods -o wide"));
    List<ObjectNode> all = new ArrayList<>();
    detail
        .members()
        .map(it -> it.state().status())
        .ifPresent(
            status -> {
              status
                  .risks()
                  .known()
                  .forEach(
                      risk ->
                          all.add(
                              json(
                                  StatusCode.SINGLE_POINT_OF_FAILURE.warning(risk.cause(), ""),
                                  List.of(nodes))));
              status
                  .risks()
                  .external()
                  .forEach(
                      text ->
                          all.add(
                              json(SidecarCode.EXTERNAL_ACCESS.warning("External access", text))));
              status.open().forEach(lack -> all.add(json(lack)));
            });
    return all;
  }

  private ObjectNode unreadable() {
    SetSummary summary = detail.row().summary();
    return json(
        summary
            .diagnostic()
            .orElseGet(() -> StatusCode.UNREADABLE.error("", ""))
            .withLog(List.of())
            .withCause("The health of the replica set is unknown: " + summary.reason()),
        RemedyStep.of(
            summary.remedy(), new RemedyStep("Test the access:", detail.command("status"))));
  }

  private List<ObjectNode> ofMembers(SetDetail.Members members) {
    SetStatus status = members.state().status();
    if (status.problems().isEmpty() && !status.healthy() && !isExplainedElsewhere(members)) {
      String cause =
          status.issues().isEmpty()
              ? status.keeper().decision()
              : String.join("\n", status.issues());
      return List.of(
          json(
              StatusCode.UNHEALTHY.error(cause, ""),
              List.of(
                  new RemedyStep(
                      "If this persists, check the state of each member:",
                      detail.command("explain")))));
    }
    return Problems.grouped(status.problems()).stream().map(this::withCommand).toList();
  }

  /**
   * A step that the sidecar takes needs no person, and a wrong annotation is a problem of its own.
   */
  private boolean isExplainedElsewhere(SetDetail.Members members) {
    SetExplanation next = members.explanation();
    boolean acts = !next.paused() && next.explanation().decision() instanceof Decision.Act;
    return members.state().status().issues().isEmpty()
        && (acts || ofAnnotations(members).findAny().isPresent());
  }

  private ObjectNode withCommand(Diagnostic problem) {
    RemedyStep describe = new RemedyStep("", detail.kubectl("describe " + problem.object()));
    return json(problem, RemedyStep.of(problem.remedy(), describe));
  }

  private Stream<ObjectNode> ofAnnotations(SetDetail.Members members) {
    RemedyStep edit =
        new RemedyStep(
            "Correct or remove it:", detail.kubectl("edit statefulset/" + detail.set().name()));
    return members.explanation().snapshot().statefulSet() instanceof StatefulSetView.Known set
        ? set.annotations().faults().stream()
            .map(it -> "The annotation %s can't be used: %s".formatted(it.annotation(), it.why()))
            .map(it -> json(StatusCode.ANNOTATION_INVALID.error(it, ""), List.of(edit)))
        : Stream.empty();
  }

  static Stream<Diagnostic> ofUsers(SetStatus status) {
    return status.users().stream()
        .filter(it -> it.state() == UserStatus.State.PROBLEM)
        .map(it -> CheckCode.USERS.error("A declared user or role can't be applied", it.text()));
  }

  static ObjectNode json(Diagnostic diagnostic) {
    return json(diagnostic, RemedyStep.of(diagnostic.remedy()));
  }

  private static ObjectNode json(Diagnostic diagnostic, List<RemedyStep> remedy) {
    ObjectNode json = Json.object().put("code", diagnostic.code().label());
    diagnostic.log().forEach(json.put("cause", diagnostic.cause()).putArray("log")::add);
    return json.set("remedy", RemedyStep.json(remedy));
  }
}
