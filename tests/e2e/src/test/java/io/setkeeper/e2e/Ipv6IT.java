package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.setkeeper.fixture.Backups;
import io.setkeeper.fixture.Connected;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.Route;
import io.setkeeper.fixture.Seen;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Run;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tests on clusters whose pods have IPv6 addresses. Each starts a cluster of its own. */
@Tag("long")
@Tag("cluster")
@ClusterNeeds({
  ClusterNeeds.Thing.TARBALLS,
  ClusterNeeds.Thing.RELEASES,
  ClusterNeeds.Thing.BACKUPS
})
class Ipv6IT {
  @TempDir private Path directory = Path.of("");

  @Test
  void withOnlyIpv6ASetFormsScalesFailsOverAndIsRestored() throws Exception {
    try (OwnCluster cluster = OwnCluster.start("IPv6", directory);
        TestSet set =
            TestSet.inNamespace("shop")
                .on(cluster.target())
                .backups()
                .changing(Ipv6IT::withoutIpv6)
                .start()) {
      statusNamesTheOptionAndItsRemedyHelps(set);
      assertThat(addresses(set)).singleElement().asString().startsWith("fd00:");
      try (Connected client = Connected.of(set.clusterCli(), "connect")) {
        Orders.of(client.client()).insertOne(new Document("_id", 1));
      }
      Instant written = Instant.now();

      Scenario.underAWriter(
          set,
          "ipv6",
          () -> {
            set.scale(4);
            set.awaitWhole(4, 3);
            set.scale(3);
            set.awaitWhole(3, 3);
            failsOver(set);
          });

      assertThat(inside(cluster, "uri")).contains("mongo-0.mongo.shop.svc.cluster.local:27017");
      isRestored(set, written);
    }
  }

  @Test
  void withBothFamiliesTheOverlayServesClientsOfEach() throws Exception {
    try (OwnCluster cluster = OwnCluster.start("IPv6,IPv4", directory);
        TestSet set = TestSet.in(cluster.target(), "shop", "mongo")) {
      DeployIT.applyKustomization(set, "overlays/dual-stack");
      set.awaitConverged();
      assertThat(addresses(set)).hasSize(2).first().asString().startsWith("fd00:");

      Scenario.underAWriter(
          with(set, "-Djava.net.preferIPv4Stack=true"),
          "ipv4",
          () ->
              Scenario.underAWriter(
                  with(set, "-Djava.net.preferIPv6Addresses=true"),
                  "ipv6",
                  () -> set.deleteAndAwaitRecreation(set.primary())));

      Status.pollUntilHealthy(set.clusterCli());
    }
  }

  /** {@code modernize} has added the option, because it has asked the cluster. */
  private static void withoutIpv6(StatefulSet statefulSet) {
    assertThat(command(statefulSet).remove("--ipv6")).as("modernize adds --ipv6").isTrue();
  }

  private static void statusNamesTheOptionAndItsRemedyHelps(TestSet set) {
    TestSet.patiently("the cause in status")
        .until(
            () -> Status.of(set.clusterCli()).path("problems").toString(),
            problems -> problems.contains("Start mongod with --ipv6"));
    set.edit(statefulSet -> {
      command(statefulSet).add("--ipv6");
      return statefulSet;
    });
    set.deleteAndAwaitRecreation("mongo-0");
    set.awaitReady(3);
  }

  private static void failsOver(TestSet set) {
    Seen before = set.seen();
    set.kill(before.self(), "mongo");
    TestSet.patiently("a primary of a later term")
        .until(() -> set.now().filter(now -> now.term() > before.term()).isPresent());
    set.awaitWhole(3, 3);
  }

  private static void isRestored(TestSet set, Instant written) {
    TestSet.patiently("a backup with the order")
        .until(() -> Backups.reaches(set.backups().report(), written.getEpochSecond() + 1));
    set.clusterCli().ok("restore", "--to", "latest", "--replicas", "1", "--into", "restored");
    Cli restored = Target.cli(set.target().kubeconfig(), "restored");
    try (Connected copy = Connected.of(restored, "connect")) {
      assertThat(Orders.of(copy.client()).countDocuments()).isOne();
    }
  }

  /** Runs the command in the cluster's network, where the API server has an IPv6 address. */
  private static String inside(OwnCluster cluster, String subcommand) {
    List<String> command =
        Target.cli(cluster.kubeconfigInside(), "shop").builder(subcommand).command();
    return Run.ok(cluster.target().node().orElseThrow().inside(command));
  }

  private static Route with(TestSet set, String option) {
    Route usual = Route.inside(set);
    return new Route(usual.uri(), usual.launcher(), List.of(option), Optional.empty());
  }

  private static List<String> addresses(TestSet set) {
    return set.pod("mongo-0").getStatus().getPodIPs().stream().map(PodIP::getIp).toList();
  }

  private static List<String> command(StatefulSet statefulSet) {
    return statefulSet.getSpec().getTemplate().getSpec().getContainers().getFirst().getCommand();
  }
}
