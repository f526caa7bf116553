package io.setkeeper.keeper.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.setkeeper.mongodb.backup.BackupLoss;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.Integrity;
import io.setkeeper.mongodb.backup.RecoveryTime;
import io.setkeeper.mongodb.backup.SecondReport;
import io.setkeeper.mongodb.backup.Window;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The metrics of the backups. They exist only beside the process that makes the backups, and each
 * one only if its value is known.
 */
public final class BackupMetrics {
  private static final String SECONDS = "seconds";

  private final List<Shown> all = new ArrayList<>();

  /** A metric, and how its value is found in a report. */
  private record Shown(
      MultiGauge gauge,
      Function<BackupReport, Optional<Long>> value,
      Function<BackupReport, Tags> labels) {
    void update(Optional<BackupReport> report) {
      List<MultiGauge.Row<?>> rows = new ArrayList<>();
      report
          .flatMap(value)
          .ifPresent(number -> rows.add(MultiGauge.Row.of(labels.apply(report.get()), number)));
      gauge.register(rows, true);
    }
  }

  /** Metrics that do not exist yet. */
  public BackupMetrics(MeterRegistry registry) {
    add(
        registry,
        "restorable.from.timestamp",
        SECONDS,
        "Start of the point-in-time recovery window, as a Unix timestamp",
        report -> report.window().map(window -> window.from()));
    add(
        registry,
        "restorable.to.timestamp",
        SECONDS,
        "End of the point-in-time recovery window, as a Unix timestamp",
        report -> report.window().map(window -> window.to()));
    add(
        registry,
        "proof.timestamp",
        SECONDS,
        "When the last restore test finished, as a Unix timestamp; 0 before the first one",
        report ->
            Optional.of(report.restoreTest().map(p -> p.ended().getEpochSecond()).orElse(0L))
                .filter(_ -> !report.isRestoreTestDisabled()));
    add(
        registry,
        "base.timestamp",
        SECONDS,
        "The time of the newest base backup, as a Unix timestamp; 0 before the first one",
        report -> Optional.of(report.copied().map(Instant::getEpochSecond).orElse(0L)));
    add(
        registry,
        "proof.duration",
        SECONDS,
        "How long the last restore test took",
        report -> report.restoreTest().map(restoreTest -> restoreTest.took().toSeconds()));
    add(
        registry,
        "proof.failed",
        "",
        "1 if the last restore test failed",
        report -> report.restoreTest().map(restoreTest -> restoreTest.fault().isEmpty() ? 0L : 1L));
    add(
        registry,
        "maintenance.failed",
        "",
        "1 if old backups can't be deleted or checked, or the list of shards can't be saved",
        report -> Optional.of(report.maintenanceFaults().isEmpty() ? 0L : 1L));
    add(
        registry,
        "recovery.estimate",
        SECONDS,
        "Estimated duration of a restore to the latest archived time",
        report -> report.recovery().map(it -> it.estimate().toSeconds()));
    add(
        registry,
        "recovery.target",
        SECONDS,
        "The recovery time target",
        report -> report.recovery().flatMap(RecoveryTime::target).map(Duration::toSeconds));
    add(
        registry,
        "integrity.timestamp",
        SECONDS,
        "When the repository's integrity was last checked, as a Unix timestamp",
        report -> report.integrity().flatMap(Integrity::checked).map(Instant::getEpochSecond));
    add(
        registry,
        "damaged",
        "",
        "1 if the integrity check found damage",
        report -> report.integrity().map(it -> it.damage().isPresent() ? 1L : 0L));
    add(
        registry,
        "lost",
        "",
        "1 if backups have disappeared from the repository, until that is acknowledged",
        report -> Optional.of(report.loss().isPresent() ? 1L : 0L),
        BackupMetrics::loss);
    add(
        registry,
        "second.restorable.to.timestamp",
        SECONDS,
        "End of the second repository's recovery window, as a Unix timestamp",
        report -> report.second().flatMap(SecondReport::window).map(window -> window.to()));
    add(
        registry,
        "second.failed",
        "",
        "1 if the second repository is damaged, or can't be updated",
        report -> report.second().map(it -> it.fault().isEmpty() ? 0L : 1L));
    add(
        registry,
        "lock.timestamp",
        SECONDS,
        "When a backup last held a lock on this member, as a Unix timestamp",
        report -> report.progress().lock().map(lock -> lock.to().getEpochSecond()));
    add(
        registry,
        "lock.duration",
        SECONDS,
        "Duration of the last backup lock on this member",
        report -> report.progress().lock().map(lock -> lock.duration().toSeconds()));
  }

  private void add(
      MeterRegistry registry,
      String name,
      String unit,
      String description,
      Function<BackupReport, Optional<Long>> value) {
    add(registry, name, unit, description, value, _ -> Tags.empty());
  }

  private void add(
      MeterRegistry registry,
      String name,
      String unit,
      String description,
      Function<BackupReport, Optional<Long>> value,
      Function<BackupReport, Tags> labels) {
    MultiGauge.Builder gauge =
        MultiGauge.builder("setkeeper.backup." + name).description(description);
    all.add(
        new Shown(
            (unit.isEmpty() ? gauge : gauge.baseUnit(unit)).register(registry), value, labels));
  }

  /** The labels from which the alert takes the lost times. They are empty if there are none. */
  private static Tags loss(BackupReport report) {
    List<Window> times = report.loss().map(BackupLoss::times).orElse(List.of());
    if (times.isEmpty()) {
      return Tags.of("lost_from", "", "lost_to", "", "in_second", "");
    }
    List<Window> lacking = report.loss().orElseThrow().notInSecond(report).orElse(times);
    String partly = lacking.equals(times) ? "none" : "some";
    return Tags.of(
        "lost_from", Instant.ofEpochSecond(times.getFirst().from()).toString(),
        "lost_to", Instant.ofEpochSecond(times.getLast().to()).toString(),
        "in_second", lacking.isEmpty() ? "all" : partly);
  }

  /**
   * Shows a report.
   *
   * @param report empty if another process makes the backups
   */
  public synchronized void show(Optional<BackupReport> report) {
    all.forEach(shown -> shown.update(report));
  }
}
