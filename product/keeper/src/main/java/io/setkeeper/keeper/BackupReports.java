package io.setkeeper.keeper;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.keeper.http.EndpointResponse;
import io.setkeeper.keeper.http.Endpoints;
import io.setkeeper.mongodb.backup.BackupReport;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The receiver of the reports of this pod's backup process. It writes them on the pod, because the
 * backup process has no permissions at the API server.
 */
final class BackupReports implements Endpoints.Receiver {
  private final Function<String, Outcome> writeOnPod;
  private final Consumer<Optional<BackupReport>> show;
  private volatile Optional<BackupReport> latest = Optional.empty();
  private String written = "";
  private boolean isKnown;
  private volatile boolean hasReported;

  /**
   * @param writeOnPod writes a report on the pod; it may block
   * @param show shows the latest report in the metrics; empty if there is none
   */
  BackupReports(Function<String, Outcome> writeOnPod, Consumer<Optional<BackupReport>> show) {
    this.writeOnPod = writeOnPod;
    this.show = show;
  }

  /** The latest report; empty if no process beside this pod's mongod makes the backups. */
  Optional<BackupReport> latest() {
    return latest;
  }

  /**
   * Whether this pod has a backup process that has reported, even if another one makes the backups.
   */
  boolean hasReported() {
    return hasReported;
  }

  /**
   * Takes note that there is a process beside this pod's mongod that should report. Until it does,
   * the metrics say that there was no restore test. Without them, nobody would be alerted.
   */
  synchronized void expect() {
    if (!isKnown) {
      isKnown = true;
      show.accept(Optional.of(BackupReport.NONE));
    }
  }

  /**
   * Takes a report. An empty text says that another pod's process makes the backups. What is on
   * this pod stays then: the newest report counts.
   */
  @Override
  public synchronized EndpointResponse receive(String text) {
    Optional<BackupReport> report = BackupReport.parse(text);
    if (report.isEmpty() && !text.isEmpty()) {
      return EndpointResponse.refused("this is not a valid backup report");
    }
    isKnown = true;
    hasReported = true;
    latest = report;
    show.accept(report);
    if (report.isPresent() && !text.equals(written)) {
      Outcome outcome = writeOnPod.apply(report.get().json());
      if (!(outcome instanceof Outcome.Done)) {
        return EndpointResponse.unavailable("the report can't be written on the pod: " + outcome);
      }
      written = text;
    }
    return EndpointResponse.ok("noted");
  }
}
