package io.setkeeper.keeper.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.vitals.DiskTrend;
import io.setkeeper.keeper.Sets;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.version.VersionTable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class VitalsMonitorTest {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final FakeVitals pod = new FakeVitals();
  private Instant now = Instant.EPOCH;
  private final VitalsMonitor monitor =
      new VitalsMonitor(pod, new VitalMetrics(registry), () -> now, () -> now);

  @BeforeEach
  void primary() {
    see(Sets.inSet(0, MemberState.PRIMARY));
  }

  private void see(Mongod own) {
    monitor.taken(Sets.rests(Sets.snapshot(Sets.pods(), own)), now);
  }

  private String scrape() {
    now = now.plusSeconds(30);
    monitor.readIfDue();
    return registry.scrape();
  }

  private void grow(int samples, long bytesEach) {
    for (int i = 0; i < samples; i++) {
      now = now.plus(DiskTrend.INTERVAL);
      pod.usedBytes += bytesEach;
      monitor.sampleDisk();
    }
  }

  private List<String> advisories() {
    return scrape().lines().filter(it -> it.startsWith("setkeeper_version_advisory")).toList();
  }

  @Test
  void theAlertNamesNoVersionThatThePublisherOfTheImageMayLack() {
    ObjectNode mongod =
        pod.object.withObject("/spec/template/spec").putArray("containers").addObject();
    mongod
        .put("image", "percona/percona-server-mongodb:8.0.4")
        .putArray("args")
        .add("--replSet=rs0");

    assertThat(advisories()).isNotEmpty().allMatch(it -> it.contains("upgrade_to=\"VERSION\""));
  }

  @Test
  void anUnsafeVersionHasASeriesForEachAdvisoryWhichIsZeroOnceAcknowledged() {
    pod.object.withObject("/metadata").put("name", "db");
    assertThat(advisories())
        .isNotEmpty()
        .allMatch(it ->
            it.endsWith(
                "upgrade_object=\"statefulset/db\",upgrade_to=\"%s\",version=\"8.0.4\"} 1.0"
                    .formatted(VersionTable.BUILT_IN.defaultVersion())));

    pod.annotations.put(Annotations.ACKNOWLEDGED, "CVE-2000-1, CVE-2025-14847");
    assertThat(advisories())
        .hasSizeGreaterThan(1)
        .allMatch(it -> it.endsWith(it.contains("CVE-2025-14847") ? " 0.0" : " 1.0"));
  }

  @Test
  void theAdvisoriesStayWhileMongodIsSilentAndGoWithASafeVersion() {
    List<String> before = advisories();
    pod.version = Optional.empty();
    assertThat(advisories()).isNotEmpty().isEqualTo(before);

    pod.version = Optional.of(VersionTable.BUILT_IN.defaultVersion().toString());
    assertThat(advisories()).isEmpty();
  }

  @Test
  void aScrapeShowsWhatMongodReports() {
    assertThat(scrape())
        .contains(
            "disk_used_bytes 4000.0",
            "disk_until_full_seconds +Inf",
            "oplog_window_seconds 600.0",
            "oplog_full 0.0",
            "connections 3.0",
            "cache_dirty_bytes 5.0",
            "operations_total{type=\"insert\"} 2.0",
            "request_duration_seconds_total{type=\"reads\"} 1.5");
  }

  @Test
  void furtherScrapesCostTwoCommandsAndRapidOnesNone() {
    var _ = scrape();
    pod.commands.clear();
    var _ = scrape();
    monitor.readIfDue();
    assertThat(pod.commands).containsExactly("dbStats", "serverStatus");
  }

  @Test
  void whileMongodIsDownOnlyTheDiskKeepsItsValues() {
    var _ = scrape();
    see(new Mongod.Unknown("refused", true));
    assertThat(scrape()).contains("disk_used_bytes 4000.0").doesNotContain("connections", "oplog");
    primary();
    assertThat(scrape()).contains("connections 3.0", "oplog_window_seconds 600.0");
  }

  @Test
  void aMissingPrivilegeLeavesOutOnlyItsMetrics() {
    pod.forbidden.add("dbStats");
    assertThat(scrape()).contains("connections 3.0").doesNotContain("disk");
  }

  @Test
  void anInitialSyncShowsItsProgressUnlessTheReplyWouldBeHugeAndIsNoGrowth() {
    see(Sets.inSet(0, MemberState.STARTUP2));
    grow(20, 100);
    assertThat(scrape()).contains("progress_ratio 0.25", "disk_until_full_seconds +Inf");
    pod.collections = 50_000;
    assertThat(scrape()).doesNotContain("progress_ratio");
  }

  @Test
  void thePodIsAnnotatedOnlyWhenGrowthBeginsAndWhenItEnds() {
    grow(500, 0);
    assertThat(pod.writes).isEmpty();
    grow(20, 10);
    assertThat(scrape()).contains("disk_until_full_seconds 348000.0");
    pod.writes.subList(0, pod.writes.size() - 1).clear();
    grow(50, 10);
    assertThat(pod.writes).hasSize(1);
    grow(20, 0);
    assertThat(pod.publishedGrowth()).isEmpty();
  }

  @Test
  void maintenanceHasADeadlineBeforeItsFirstRunAndNoneWithoutASchedule() {
    var _ = scrape();
    assertThat(scrape()).contains("deadline_timestamp_seconds 7230.0", "maintenance_failed 0.0");
    pod.annotations
        .put(MaintenanceAnnotations.LAST_RUN, "1970-01-01T00:01:00Z")
        .put(MaintenanceAnnotations.FAILURE, "quota");
    assertThat(scrape()).contains("deadline_timestamp_seconds 7260.0", "maintenance_failed 1.0");
    pod.annotations.remove(MaintenanceAnnotations.SCHEDULE);
    assertThat(scrape()).doesNotContain("maintenance");
  }
}
