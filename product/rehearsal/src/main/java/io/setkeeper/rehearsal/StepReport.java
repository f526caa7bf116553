package io.setkeeper.rehearsal;

import io.setkeeper.core.diagnostic.DiagnosticCode;
import io.setkeeper.manifests.json.Json;
import java.time.Duration;
import tools.jackson.databind.node.ObjectNode;

/** The result of one step, in the form in which it is stored and printed as JSON. Pure. */
record StepReport(ObjectNode json) {
  private static final String PASSED = "passed";
  private static final String FAILED = "failed";
  private static final String NOT_POSSIBLE = "not-possible";

  /** Ends a step early with its result. It passes through an operation and its runner. */
  static final class Reached extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient StepReport report;

    Reached(StepReport report) {
      super(report.detail());
      this.report = report;
    }

    StepReport report() {
      return report;
    }
  }

  static StepReport passed(String detail) {
    return of(PASSED, detail, "");
  }

  /** A step that has passed, and leaves the user something to do. */
  static StepReport passed(String detail, String remedy) {
    return of(PASSED, detail, remedy);
  }

  static StepReport failed(String cause, String remedy) {
    return of(FAILED, cause, remedy);
  }

  static StepReport notPossible(String why, String remedy) {
    return of(NOT_POSSIBLE, why, remedy);
  }

  private static StepReport of(String result, String detail, String remedy) {
    ObjectNode json =
        Json.object().put("step", "").put("result", result).put("seconds", 0).put("detail", detail);
    return new StepReport(json.put("remedy", remedy.isEmpty() ? null : remedy));
  }

  /** The same with the code of its diagnostic. */
  StepReport as(DiagnosticCode code) {
    return new StepReport(json.deepCopy().put("code", code.label()));
  }

  /** The same as the result of a step that has taken this time. */
  StepReport after(RehearsalStep step, Duration time) {
    return new StepReport(
        json.deepCopy().put("step", step.label()).put("seconds", time.plusMillis(500).toSeconds()));
  }

  String step() {
    return Json.text(json, "step");
  }

  boolean hasPassed() {
    return Json.text(json, "result").equals(PASSED);
  }

  boolean hasFailed() {
    return Json.text(json, "result").equals(FAILED);
  }

  Duration time() {
    return Duration.ofSeconds(Json.number(json, 0, "seconds"));
  }

  String detail() {
    return Json.text(json, "detail");
  }

  String remedy() {
    return Json.text(json, "remedy");
  }

  /** The result in a word or two. */
  String word() {
    if (hasFailed()) {
      return "FAILED";
    }
    return hasPassed() ? "passed" : "not possible";
  }
}
