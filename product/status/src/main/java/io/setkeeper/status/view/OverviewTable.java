package io.setkeeper.status.view;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.status.overview.ClusterSummary;
import io.setkeeper.status.overview.Overview;
import io.setkeeper.status.overview.SetSummary;
import io.setkeeper.status.standby.StandbyStatus;
import io.setkeeper.system.Columns;
import io.setkeeper.system.DurationText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The table of all replica sets, with one line for each. Sharded clusters follow, each before its
 * sets. Pure.
 */
public final class OverviewTable {
  private static final String NONE = "-";

  private OverviewTable() {}

  /** The lines, without line ends. */
  public static List<String> render(Overview.Listing all, Instant now) {
    Stream<List<String>> rows =
        Stream.concat(
            all.sets().stream()
                .filter(set -> all.clusterOf(set).isEmpty())
                .map(set -> row(set, now)),
            all.clusters().stream().flatMap(cluster -> rows(cluster, now)));
    return Columns.aligned(
        Stream.concat(
                Stream.of(
                    List.of(
                        "NAMESPACE",
                        "NAME",
                        "READY",
                        "HEALTH",
                        "VERSION",
                        "RESTORE TEST",
                        "REASON")),
                rows)
            .toList());
  }

  private static Stream<List<String>> rows(ClusterSummary summary, Instant now) {
    List<String> own =
        List.of(
            summary.cluster().namespace(),
            summary.cluster().toString(),
            summary.ready() + "/" + summary.replicas(),
            summary.health().toString(),
            summary.versions().isEmpty() ? NONE : String.join(",", summary.versions()),
            NONE,
            withVersion(summary.reason(), summary.versionWarning()));
    return Stream.concat(Stream.of(own), summary.sets().stream().map(set -> row(set, now)));
  }

  private static List<String> row(SetSummary set, Instant now) {
    return List.of(
        set.set().namespace(),
        set.set().name(),
        set.ready() + "/" + set.set().replicas(),
        set.health().toString(),
        set.versions().isEmpty() ? NONE : String.join(",", set.versions()),
        restoreTest(set, now),
        withVersion(reason(set), set.versionWarning()));
  }

  private static String reason(SetSummary set) {
    if (!set.reason().isEmpty()) {
      return set.reason();
    }
    return set.warnings().isEmpty()
        ? set.standby().map(StandbyStatus::title).orElse("")
        : "Warning: " + set.warnings().getFirst().cause();
  }

  /** No other reason hides an unsafe version, whose remedy follows the table. */
  private static String withVersion(String reason, Optional<Diagnostic> unsafe) {
    String start = reason.isEmpty() ? "Warning: " : reason + "; ";
    return oneLine(unsafe.map(it -> start + it.cause()).orElse(reason));
  }

  private static String oneLine(String text) {
    return text.replaceAll("[\\s\\p{Cntrl}]+", " ");
  }

  private static String restoreTest(SetSummary set, Instant now) {
    if (!set.hasBackups()) {
      return "no backups";
    }
    return set.backups()
        .map(report ->
            report
                .restoreTest()
                .map(restoreTest -> restoreTest(restoreTest, now))
                .orElse(report.isRestoreTestDisabled() ? "disabled" : "none yet"))
        .orElse(NONE);
  }

  private static String restoreTest(RestoreTestResult restoreTest, Instant now) {
    return "%s %s ago"
        .formatted(
            restoreTest.fault().isEmpty() ? "passed" : "FAILED",
            DurationText.age(restoreTest.ended(), now));
  }
}
