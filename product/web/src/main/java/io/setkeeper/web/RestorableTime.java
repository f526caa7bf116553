package io.setkeeper.web;

import io.setkeeper.history.Mark;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.report.ReportText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The time that a set's backups can restore, with its gaps, base backups and restore tests. Pure.
 *
 * @param marks the set's history; the report has only the last base backup and the last restore
 *     test
 */
record RestorableTime(BackupReport report, List<Mark> marks, Instant now) {
  /** The seconds that should be restorable and are not. What has expired is no gap. */
  List<Window> gaps() {
    long keptFrom = report.period().map(now::minus).orElse(Instant.EPOCH).getEpochSecond();
    List<Window> windows = report.windows();
    List<Window> gaps = new ArrayList<>();
    for (int i = 1; i < windows.size(); i++) {
      long end = windows.get(i - 1).to();
      boolean endsEarlierSet = report.earlier().stream().anyMatch(set -> set.seconds().to() == end);
      if (windows.get(i).from() > keptFrom && !endsEarlierSet) {
        gaps.add(new Window(Math.max(end, keptFrom), windows.get(i).from()));
      }
    }
    report
        .window()
        .filter(last -> ReportText.hasStopped(last, now))
        .ifPresent(last -> gaps.add(new Window(last.to(), now.getEpochSecond())));
    return gaps;
  }

  /** The first second to show. Monthly base backups would leave no room for the last days. */
  long from() {
    long earliest =
        report
            .period()
            .map(it -> now.minus(it.multipliedBy(2)))
            .orElse(Instant.EPOCH)
            .getEpochSecond();
    return report.windows().stream()
        .filter(it -> it.to() >= earliest)
        .findFirst()
        .or(report::window)
        .map(Window::from)
        .orElse(now.getEpochSecond());
  }

  ObjectNode json() {
    ObjectNode json = Json.object().put("from", from()).put("to", now.getEpochSecond());
    ArrayNode periods = json.putArray("stretches");
    report.windows().forEach(it -> put(periods, "restorable", it));
    gaps().forEach(it -> put(periods, "gap", it));
    Map<Long, Boolean> copies = failedBySecond(Mark.Kind.COPY);
    report.copied().ifPresent(at -> copies.put(at.getEpochSecond(), false));
    put(json.putArray("copies"), copies);
    Map<Long, Boolean> restoreTests = failedBySecond(Mark.Kind.PROOF);
    report
        .restoreTest()
        .ifPresent(it -> restoreTests.put(it.ended().getEpochSecond(), !it.fault().isEmpty()));
    put(json.putArray("proofs"), restoreTests);
    return json;
  }

  private Map<Long, Boolean> failedBySecond(Mark.Kind kind) {
    Map<Long, Boolean> failed = new TreeMap<>();
    for (Mark mark : marks) {
      // A warning about a base backup says that there is none.
      if (mark.kind() == kind && !(kind == Mark.Kind.COPY && mark.warning())) {
        Stream.of(mark.at(), mark.last())
            .map(Instant::getEpochSecond)
            .filter(it -> it >= from())
            .forEach(it -> failed.put(it, mark.warning()));
      }
    }
    return failed;
  }

  private static void put(ArrayNode json, Map<Long, Boolean> failedBySecond) {
    failedBySecond.forEach((at, failed) -> json.addObject().put("at", at).put("failed", failed));
  }

  private static void put(ArrayNode json, String state, Window window) {
    json.addObject().put("state", state).put("from", window.from()).put("to", window.to());
  }
}
