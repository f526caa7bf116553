package io.setkeeper.rehearsal;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.system.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The results of a finished rehearsal. Pure. */
public final class RehearsalReport {
  private static final int WIDTH = 100;
  private static final int MOST_LINES = 4;
  private static final String INDENT = " ".repeat(6);

  private final CopyPlace place;
  private final List<StepReport> steps;
  private final Optional<Instant> restoredTo;
  private final List<String> closing;

  /**
   * @param closing what the user should know about the copy now
   */
  RehearsalReport(
      CopyPlace place, List<StepReport> steps, Optional<Instant> restoredTo, List<String> closing) {
    this.place = place;
    this.steps = List.copyOf(steps);
    this.restoredTo = restoredTo;
    this.closing = List.copyOf(closing);
  }

  public boolean hasPassed() {
    return steps.stream().noneMatch(StepReport::hasFailed);
  }

  private Duration time() {
    return steps.stream().map(StepReport::time).reduce(Duration.ZERO, Duration::plus);
  }

  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "Rehearsal of %s from namespace %s".formatted(place.source(), place.sourceNamespace()));
    for (RehearsalStep step : RehearsalStep.values()) {
      steps.stream()
          .filter(it -> it.step().equals(step.label()))
          .forEach(it -> lines.addAll(lines(step, it)));
    }
    long failed = steps.stream().filter(StepReport::hasFailed).count();
    long passed = steps.stream().filter(StepReport::hasPassed).count();
    lines.add(
        "The rehearsal %s in %s: %d passed, %d failed, %d not possible"
            .formatted(
                hasPassed() ? "passed" : "FAILED",
                DurationText.exact(time()),
                passed,
                failed,
                steps.size() - passed - failed));
    lines.addAll(closing);
    return lines;
  }

  private static List<String> lines(RehearsalStep step, StepReport report) {
    String time =
        report.time().toSeconds() < 1000
            ? report.time().toSeconds() + " s"
            : report.time().toMinutes() + " min";
    String row = "  %-12s %-18s %7s  ".formatted(report.word(), step.title(), time);
    boolean fits =
        !report.detail().contains("\n") && row.length() + report.detail().length() <= WIDTH;
    List<String> lines =
        new ArrayList<>(List.of((row + (fits ? report.detail() : "")).stripTrailing()));
    lines.addAll(wrapped(fits ? "" : report.detail()));
    ScriptChanges.lines(report).forEach(it -> lines.add(INDENT + it));
    lines.addAll(wrapped(report.remedy()));
    return lines;
  }

  /** A log can be long. The progress and the JSON have all of it. */
  private static List<String> wrapped(String text) {
    Pattern line =
        Pattern.compile("\\S.{0,%d}(?=\\s|$)|\\S+".formatted(WIDTH - INDENT.length() - 1));
    List<String> lines =
        line.matcher(text).results().map(it -> INDENT + it.group().stripTrailing()).toList();
    return lines.size() <= MOST_LINES
        ? lines
        : Stream.concat(lines.stream().limit(MOST_LINES - 1), Stream.of(INDENT + "…")).toList();
  }

  static ObjectNode head(CopyPlace place) {
    return Json.object()
        .put("source", place.source())
        .put("sourceNamespace", place.sourceNamespace())
        .put("namespace", place.namespace());
  }

  public ObjectNode json() {
    ObjectNode json = head(place).put("result", hasPassed() ? "passed" : "failed");
    json.put("restoredTo", restoredTo.map(Instant::toString).orElse(null))
        .put("seconds", time().toSeconds());
    steps.stream().map(StepReport::json).forEach(json.putArray("steps")::add);
    closing.forEach(json.putArray("notes")::add);
    return json;
  }
}
