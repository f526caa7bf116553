package io.setkeeper.web;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.diagnostic.DiagnosticCode;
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
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What a person should know about a set, each with a command that solves it or says more. Pure. */
record Concerns(SetDetail detail) {
  /** What is wrong now. */
  List<Diagnostic> problems() {
    List<Diagnostic> all =
        new ArrayList<>(
            detail.members().map(this::ofMembers).orElseGet(() -> List.of(unreadable())));
    detail.members().stream().flatMap(this::ofAnnotations).forEach(all::add);
    detail.members().stream().flatMap(it -> ofUsers(it.state().status())).forEach(all::add);
    all.addAll(detail.row().summary().warnings());
    String remedy =
        "List the backups in the repository: %s\nAfter you fix the cause, take a new base backup: %s"
            .formatted(detail.command("backup list"), detail.command("backup now"));
    detail
        .row()
        .backupFaults(detail.at(), detail.command("backup now"))
        .forEach(it -> all.add(it.is(StatusCode.BACKUP_LOST) ? it : it.withRemedy(remedy)));
    return all;
  }

  /** What could go wrong. */
  List<Diagnostic> warnings() {
    return detail.members().map(it -> warnings(it.state().status())).orElse(List.of());
  }

  private List<Diagnostic> warnings(SetStatus status) {
    String spread =
        "Spread the voting members across nodes and zones"
            + " (docs/deploy/scheduling.md#single-points-of-failure). See where they run: "
            + detail.kubectl("get pods -o wide");
    return Stream.of(
            status.versionWarning().stream(),
            status.risks().known().stream()
                .map(it -> StatusCode.SINGLE_POINT_OF_FAILURE.warning(it.cause(), spread)),
            status.risks().external().stream()
                .map(it -> SidecarCode.EXTERNAL_ACCESS.warning("External access", it)),
            status.open().stream())
        .flatMap(it -> it)
        .toList();
  }

  private Diagnostic unreadable() {
    SetSummary summary = detail.row().summary();
    DiagnosticCode code = summary.diagnostic().map(Diagnostic::code).orElse(StatusCode.UNREADABLE);
    String cause = "The health of the replica set is unknown: " + summary.reason();
    return withCommand(
        code.error(cause, summary.remedy()), "Test the access: " + detail.command("status"));
  }

  private List<Diagnostic> ofMembers(SetDetail.Members members) {
    SetStatus status = members.state().status();
    if (status.problems().isEmpty()
        && !status.healthy()
        && !status.isCutOff()
        && !status.onlySeeds()
        && !isExplainedElsewhere(members)) {
      return List.of(unhealthy(status, "", detail.command("explain")));
    }
    return Problems.grouped(status.problems()).stream()
        .map(it -> withCommand(it, detail.kubectl("describe " + it.object())))
        .toList();
  }

  /** The problem of a set whose objects show no cause. The prefix names it if no member does. */
  static Diagnostic unhealthy(SetStatus status, String prefix, String explain) {
    List<String> issues = status.issues();
    return StatusCode.UNHEALTHY.error(
        issues.isEmpty() ? prefix + status.keeper().decision() : String.join("\n", issues),
        "If this persists, check the state of each member: " + explain);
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

  private static Diagnostic withCommand(Diagnostic problem, String step) {
    return problem.withRemedy(RemedyStep.withCommand(problem.remedy(), step));
  }

  private Stream<Diagnostic> ofAnnotations(SetDetail.Members members) {
    String edit =
        "Correct or remove it: " + detail.kubectl("edit statefulset/" + detail.set().name());
    return members.explanation().snapshot().statefulSet() instanceof StatefulSetView.Known set
        ? set.annotations().faults().stream()
            .map(it -> "The annotation %s can't be used: %s".formatted(it.annotation(), it.why()))
            .map(it -> StatusCode.ANNOTATION_INVALID.error(it, edit))
        : Stream.empty();
  }

  static Stream<Diagnostic> ofUsers(SetStatus status) {
    return status.users().stream()
        .filter(it -> it.state() == UserStatus.State.PROBLEM)
        .map(it -> CheckCode.USERS.error("A declared user or role can't be applied", it.text()));
  }

  static ArrayNode json(List<Diagnostic> diagnostics) {
    ArrayNode all = Json.array();
    for (Diagnostic it : diagnostics) {
      ObjectNode json = all.addObject().put("code", it.code().label()).put("cause", it.cause());
      it.log().forEach(json.putArray("log")::add);
      json.set("remedy", RemedyStep.json(RemedyStep.of(it.remedy())));
    }
    return all;
  }
}
