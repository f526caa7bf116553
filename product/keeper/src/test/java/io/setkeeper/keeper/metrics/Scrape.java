package io.setkeeper.keeper.metrics;

import static io.setkeeper.core.state.MemberState.PRIMARY;
import static io.setkeeper.core.state.MemberState.SECONDARY;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.setkeeper.core.quorum.NodeFailure;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.keeper.Sets;
import io.setkeeper.kubernetes.exit.ExitReason;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.BaseBackupProgress;
import io.setkeeper.mongodb.backup.Integrity;
import io.setkeeper.mongodb.backup.RecoveryTime;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.SecondReport;
import io.setkeeper.mongodb.backup.Window;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What Prometheus reads from a sidecar that has every metric. */
final class Scrape {
  private static final Instant NOW = Instant.parse("2026-11-23T07:00:00Z");

  private static final BackupReport REPORT =
      new BackupReport(
              NOW,
              List.of(new Window(1, 2)),
              Optional.of(NOW),
              Optional.of(new RestoreTestResult(NOW, Duration.ofSeconds(7), "")),
              "")
          .withSecond(Optional.of(new SecondReport("s3:b", List.of(new Window(1, 2)), 0, "")))
          .withRecovery(
              Optional.of(
                  new RecoveryTime(Duration.ZERO, Duration.ZERO, Optional.of(Duration.ZERO), true)))
          .withIntegrity(
              Optional.of(Integrity.NONE.after(List.of(0), NOW, List.of(), Optional.empty())))
          .withProgress(
              BaseBackupProgress.NONE.with(
                  new BaseBackupProgress.Lock("mongo-2", NOW, NOW, false, "")));

  private Scrape() {}

  static String text() {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    SidecarMetrics meters = new SidecarMetrics(registry, () -> NOW, () -> 0);
    meters.readiness(() -> true);
    Snapshot snapshot = Sets.snapshot(Sets.podsOn("a", "b"), Sets.inSet(0, PRIMARY, SECONDARY));
    meters.taken(Sets.stepsDown(snapshot), NOW);
    meters.nodesFailed(
        List.of(new NodeFailure("mongo-1", Optional.of("b"), NOW, NodeFailure.State.SILENT)));
    meters.refused("pod-metadata");
    meters.mongodEnded(ExitReason.DISK_FULL);
    meters.certificateExpires(NOW, NOW);
    meters.rolledBack(NOW);
    new BackupMetrics(registry).show(Optional.of(REPORT));
    new ClusterMetrics(registry).show(ClusterMetricsTest.troubled(1), (_, _) -> true);
    VitalsMonitor vitals = meters.ofVitals(new FakeVitals(), () -> NOW);
    vitals.taken(Sets.rests(snapshot), NOW);
    vitals.readIfDue();
    return registry.scrape();
  }
}
