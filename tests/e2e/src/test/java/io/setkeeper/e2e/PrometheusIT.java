package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import tools.jackson.databind.json.JsonMapper;

/**
 * The reference set under a real Prometheus, with Setkeeper's alerts and dashboard and no other
 * exporter.
 */
@Tag("cluster")
@Tag("long")
@Needs({Need.PROMETHEUS, Need.RESTIC, Need.S3})
@ClusterNeeds({ClusterNeeds.Thing.MONGOD, ClusterNeeds.Thing.WORKERS, ClusterNeeds.Thing.BACKUPS})
@ResourceLock(Nodes.LOCK)
class PrometheusIT {
  private static final Path MONITORING = Checkout.ROOT.resolve("deploy/chart/monitoring");
  private static final String NAMESPACE = "vitals";
  private static final String STATUS = "setkeeper status -n shop --context prod";
  private static final String DISK_ALERT =
      "ALERTS{alertname='SetkeeperDiskSpaceLow', alertstate='firing', statefulset='shop'}";

  @Test
  void theDashboardHasDataAndTheDiskAlertFiresUntilThePrintedRemedyIsRun(@TempDir Path directory)
      throws IOException {
    Target target = Target.fromProperties();
    try (Nodes _ = Nodes.up();
        Bucket bucket = new Bucket(target.node().orElseThrow(), directory);
        TestSet set = TestSet.in(target, NAMESPACE, "shop");
        Prometheus prometheus = new Prometheus(set, MONITORING.resolve("rules.yaml"), directory)) {
      Terminal terminal = Terminal.open(set, directory);
      new Installation.Created(terminal, bucket, "--storage 1Gi --storage-class sized")
          .install(target);
      ReferenceSet.of(set).awaitRollouts();
      terminal.type(STATUS + " --wait");
      await(
          "three members",
          () -> assertThat(prometheus.query("setkeeper_oplog_full == 0")).hasSize(3));
      // The end of support is left out, because the sidecars use the real date.
      String open = "setkeeper_version_advisory{advisory=~\"CVE.*\"} == 1";
      await("the advisories", () -> assertThat(prometheus.query(open)).isNotEmpty());
      terminal.shell().follow(terminal.type(STATUS), "kubectl annotate");
      await("their acknowledgement", () -> assertThat(prometheus.query(open)).isEmpty());
      awaitRestoreTest(terminal, prometheus);
      awaitNoWarning(terminal);
      assertThat(prometheus.query(DISK_ALERT)).isEmpty();

      fillVolume(set, prometheus);

      await("the disk alert", () -> assertThat(prometheus.query(DISK_ALERT)).hasSize(1));
      await(
          "the dashboard",
          () ->
              assertThat(dashboardQueries())
                  .isNotEmpty()
                  .allSatisfy(query -> assertThat(prometheus.query(query)).as(query).isNotEmpty()));
      assertThat(prometheus.rules()).map(rule -> rule.path("health").asString()).containsOnly("ok");
      Run warned = terminal.run(STATUS + " --wait --strict");
      assertThat(warned.out()).contains("shop is healthy", "Warning: the disk of shop-1 is");
      assertThat(warned.exitCode()).isEqualTo(1);

      terminal.shell().follow(warned.out(), "setkeeper resize");

      await(
          "no alert", () -> assertThat(prometheus.query("ALERTS{alertstate='firing'}")).isEmpty());
      awaitNoWarning(terminal);
    }
  }

  /** The CronJob's next run may be ten minutes away. */
  private static void awaitNoWarning(Terminal terminal) {
    String commands = "setkeeper maintain -n shop --context prod\n" + STATUS + " --wait --strict";
    await(
        "a status without warnings",
        () -> assertThat(terminal.type(commands)).contains("(growing)", "Certificate valid until"));
  }

  /** A restore test needs two base backups. */
  private static void awaitRestoreTest(Terminal terminal, Prometheus prometheus) {
    await(
        "the first backup",
        () ->
            assertThat(prometheus.query("setkeeper_backup_restorable_to_timestamp_seconds"))
                .isNotEmpty());
    terminal.type("setkeeper backup now -n shop --context prod");
    await(
        "a restore test",
        () -> assertThat(prometheus.query("setkeeper_backup_proof_failed == 0")).isNotEmpty());
  }

  private static void fillVolume(TestSet set, Prometheus prometheus) {
    String missing =
        "round(0.88 * setkeeper_disk_size_bytes - setkeeper_disk_used_bytes{pod='shop-1'})";
    long bytes = Long.parseLong(prometheus.query(missing).getFirst().at("/value/1").asString());
    assertThat(bytes).as("the space on a volume of 1 GiB").isBetween(1L, 1L << 30);
    String volume =
        set.client()
            .persistentVolumeClaims()
            .inNamespace(NAMESPACE)
            .withName("data-shop-1")
            .require()
            .getSpec()
            .getVolumeName();
    Path link =
        Path.of(
            set.client()
                .persistentVolumes()
                .withName(volume)
                .require()
                .getSpec()
                .getLocal()
                .getPath());
    String script = set.target().node().orElseThrow().script().toString();
    Run.ok(
        List.of(
            script,
            "node",
            "exec",
            "fallocate",
            "--length=" + bytes,
            "/var/lib/sized/" + link.getFileName() + "/ballast"));
  }

  /** The queries of all panels, except those in the collapsed row for sharded clusters. */
  private static List<String> dashboardQueries() {
    return JsonMapper.shared()
        .readTree(MONITORING.resolve("board.json"))
        .path("panels")
        .valueStream()
        .flatMap(panel -> panel.path("targets").valueStream())
        .map(it ->
            it.path("expr")
                .asString()
                .replace("$namespace", NAMESPACE)
                .replace("$set", "shop")
                .replace("$__rate_interval", "2m"))
        .toList();
  }

  private static void await(String what, ThrowingRunnable assertion) {
    TestSet.patiently(what).pollInterval(Duration.ofSeconds(5)).untilAsserted(assertion);
  }
}
