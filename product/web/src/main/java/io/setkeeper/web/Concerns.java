package io.setkeeper.web;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.diagnostic.DiagnosticCode;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.Findings;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.Symptoms;
import io.setkeeper.status.explain.SetExplanation;
import io.setkeeper.status.overview.SetSummary;
import io.setkeeper.status.problem.StatusCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What a person should know about a set, each with a command that solves it or says more. Pure. */
record Concerns(SetDetail detail) {
  /** What is wrong now. */
  List<Diagnostic> problems() {
    return detail.members().map(this::problems).orElseGet(() -> List.of(unreadable()));
  }

  private List<Diagnostic> problems(SetDetail.Members members) {
    Findings findings = Findings.of(members.state());
    return Stream.of(
            ofMembers(members),
            findings.problems().stream()
                .map(it -> withCommand(it, detail.kubectl("describe " + it.object()))),
            ofAnnotations(members),
            findings.users().stream())
        .flatMap(it -> it)
        .toList();
  }

  /** What could go wrong. The pods report on the backups even if no member can be queried. */
  List<Diagnostic> warnings() {
    Optional<StatusSnapshot> state = detail.members().map(SetDetail.Members::state);
    List<Diagnostic> all = new ArrayList<>();
    if (state.flatMap(it -> it.status().backup()).isEmpty()) {
      all.addAll(detail.row().backupFaults(detail.at(), detail.command("backup now")));
    }
    state.ifPresent(it -> all.addAll(Findings.of(it).warnings()));
    String nodes = "See where they run: " + detail.kubectl("get pods -o wide");
    all.replaceAll(it -> it.is(StatusCode.SINGLE_POINT_OF_FAILURE) ? withCommand(it, nodes) : it);
    return all;
  }

  private Diagnostic unreadable() {
    SetSummary summary = detail.row().summary();
    DiagnosticCode code = summary.diagnostic().map(Diagnostic::code).orElse(StatusCode.UNREADABLE);
    String cause = "The health of the replica set is unknown: " + summary.reason();
    return withCommand(
        code.error(cause, summary.remedy()), "Test the access: " + detail.command("status"));
  }

  private Stream<Diagnostic> ofMembers(SetDetail.Members members) {
    SetStatus status = members.state().status();
    return status.problems().isEmpty()
            && !status.healthy()
            && !status.isCutOff()
            && !status.onlySeeds()
            && !status.isChanging()
            && !isExplainedElsewhere(members)
        ? Stream.of(unhealthy(members.state(), "", detail.command("explain")))
        : Stream.empty();
  }

  /** The problem of a set whose objects show no cause. The prefix names it if no member does. */
  static Diagnostic unhealthy(StatusSnapshot state, String prefix, String explain) {
    SetStatus status = state.status();
    List<String> issues = new ArrayList<>(new Symptoms(state).issues());
    if (!issues.isEmpty() && status.primaryName().isEmpty() && status.standby().isEmpty()) {
      issues.addFirst(prefix + status.keeper().decision());
    }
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
