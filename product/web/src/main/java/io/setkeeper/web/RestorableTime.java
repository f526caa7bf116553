package io.setkeeper.web;

import io.setkeeper.history.Mark;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.report.ReportText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The time that a set's backups can restore, with its gaps, base backups and restore tests. Pure.
 *
 * @param marks the set's history; the report has only the last base backup and the last restore
 *     test
 * @param isConfirmed false if it is unknown whether the backups still exist
 */
record RestorableTime(BackupReport report, List<Mark> marks, Instant now, boolean isConfirmed) {
  /** The history has the API server's time, and the report that of a node. */
  private static final long CLOCK_SKEW_SECONDS = 30;

  /** A base backup or a restore test. */
  private record Point(Instant at, boolean hasFailed) {}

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
    report.windows().forEach(it -> put(periods, isConfirmed ? "restorable" : "unknown", it));
    gaps().forEach(it -> put(periods, "gap", it));
    json.set("copies", points(Mark::isBaseBackup, report.copied().map(at -> new Point(at, false))));
    return json.set(
        "proofs",
        points(
            it -> it.kind() == Mark.Kind.PROOF,
            report.restoreTest().map(it -> new Point(it.ended(), !it.fault().isEmpty()))));
  }

  /**
   * The same with the command that restores a time, which lacks only that time.
   *
   * @param command the command without {@code --to}
   */
  ObjectNode json(String command) {
    ObjectNode json = json();
    if (report.isNone() || !report.windowsOfBoth().isEmpty()) {
      ArrayNode windows = json.putObject("restore").put("command", command).putArray("windows");
      report
          .windowsOfBoth()
          .forEach(it -> windows.addObject().put("from", it.from()).put("to", it.to()));
    }
    return json;
  }

  /** The sidecar names a mark after its reported time, so the last one is not counted twice. */
  private ArrayNode points(Predicate<Mark> isWanted, Optional<Point> last) {
    long from = from();
    Stream<Point> earlier =
        marks.stream()
            .filter(isWanted)
            .flatMap(mark ->
                Stream.of(mark.at(), mark.last())
                    .distinct()
                    .filter(at ->
                        !(at.equals(mark.last()) && last.filter(it -> isOf(mark, it)).isPresent()))
                    .map(at -> new Point(at, mark.warning())))
            .filter(it -> it.at().getEpochSecond() >= from - CLOCK_SKEW_SECONDS);
    ArrayNode json = Json.array();
    Stream.concat(earlier, last.stream())
        .sorted(Comparator.comparing(Point::at))
        .forEach(it ->
            json.addObject().put("at", it.at().getEpochSecond()).put("failed", it.hasFailed()));
    return json;
  }

  private static boolean isOf(Mark mark, Point point) {
    return mark.isNamed(point.at().toString()) || mark.last().equals(point.at());
  }

  private static void put(ArrayNode json, String state, Window window) {
    json.addObject().put("state", state).put("from", window.from()).put("to", window.to());
  }
}
