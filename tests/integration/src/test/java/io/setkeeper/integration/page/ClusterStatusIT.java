package io.setkeeper.integration.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The commands that read, and the web UI, on a sharded cluster with authentication and TLS that
 * loses its parts.
 */
@Tag("long")
@Needs({Need.MONGOD, Need.CHROMIUM, Need.CHROMEDRIVER})
class ClusterStatusIT {
  @RegisterExtension private final TestSet set = TestSet.inSandbox().stopped().build();

  private final Cli setkeeper = set.cli();
  private final Path directory = set.directory();

  @Test
  void aHealthyClusterIsShownAndThenEachPartThatItLoses() throws IOException {
    String files = directory.resolve("shop").toString();
    setkeeper.bare().ok("create", "shop", "--shards=2", "-o", files);
    setkeeper.up("-f", files, "--replicas=1", "--routers=1");
    Cli outside = setkeeper.at("--kubeconfig", setkeeper.ok("kubeconfig"));

    assertThat(outside.ok("status", "--wait"))
        .contains(
            "cluster/shop is healthy: 2 shards, 1 router",
            "balancer on",
            "Warning: backups are disabled");
    assertThat(outside.ok("status", "-A")).containsPattern("cluster/shop +4/4 +healthy");
    Run strict = outside.run("status", "shop-shard-0", "--wait", "--strict");
    assertThat(strict.out())
        .contains(
            "is healthy",
            "a part of cluster/shop",
            "% of ",
            "(growing)",
            "Certificate valid until");
    assertThat(strict.exitCode()).as("without backups").isEqualTo(1);
    assertThat(setkeeper.ok("explain")).contains("Next, by the sidecar of shop-config-0");
    assertThat(setkeeper.ok("history")).contains("shard shop-shard-1", "shop-shard-0-0");
    setkeeper.killAt("\"state\":\"active\"", "status", "--watch", "-o", "json");
    thePageFollowsTheLossOfAShard();
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() ->
            assertThat(coordinatorsMetrics())
                .contains(
                    "state=\"missing\"} 1",
                    "setkeeper_disk_used_bytes",
                    "setkeeper_oplog_full 0.0",
                    "setkeeper_cache_size_bytes"));

    assertThat(outside.run("status").out()).containsPattern("shop-shard-1 +missing +- ");

    remove("shop-router");
    Run late = setkeeper.run("status", "--wait", "--timeout=1s");
    assertThat(late.out()).contains("it has no router");
    assertThat(late.exitCode()).isEqualTo(1);
  }

  /** Deletes a StatefulSet, and ends its pod at once. */
  private void remove(String statefulSet) {
    set.client().apps().statefulSets().inNamespace("default").withName(statefulSet).delete();
    set.client()
        .pods()
        .inNamespace("default")
        .withName(statefulSet + "-0")
        .withGracePeriod(0)
        .delete();
  }

  private String coordinatorsMetrics() throws IOException {
    String address = set.pod("shop-config-0").getStatus().getPodIP();
    try (InputStream in = URI.create("http://" + address + ":8427/metrics").toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private void thePageFollowsTheLossOfAShard() throws IOException {
    try (Background ui = Background.start(setkeeper.builder("ui"));
        Browser browser = new Browser(1)) {
      browser.until(() -> assertThat(ui.out()).contains("Ctrl-C"));
      browser.open(
          ui.out().lines().filter(line -> line.startsWith("http")).findFirst().orElseThrow());
      browser.awaitText(".title", "shopHealthy");
      browser.find("#shards a").click();
      browser.awaitText("#connection", "setkeeper uri cluster/shop");
      browser.shoot("sandbox-shard", "main > :last-child");
      browser.find("nav a").click();
      browser.awaitText("tbody tr", "sharded clusterHealthy4 of 4");
      browser.find("tbody a").click();

      remove("shop-shard-1");
      browser.awaitText("#problems", "shard/shop-shard-1: the cluster lists it");
      browser.shoot("sandbox-sharded", "main > :last-child");
      assertThat(browser.errors()).isEmpty();
    }
  }
}
