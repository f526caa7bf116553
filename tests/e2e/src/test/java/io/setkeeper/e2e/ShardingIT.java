package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Connected;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Bank;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Run;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A sharded cluster from {@code create}, with authentication, TLS, and sets of one member. */
@Tag("long")
@Tag("cluster")
@ClusterNeeds({
  ClusterNeeds.Thing.MONGOD,
  ClusterNeeds.Thing.KUBECTL,
  ClusterNeeds.Thing.POD_SECURITY
})
class ShardingIT {
  private final Target target = Target.fromProperties();
  @TempDir private Path directory = Path.of("");

  @Test
  void aNewClusterGrowsByAShardMovesMoneyAcrossBothAndDrainsOne() {
    try (TestSet config = TestSet.in(target, "sharding", "shop-config")) {
      Cli setkeeper = config.clusterCli();
      create(config);
      setkeeper.ok("status", "--wait", "--timeout=10m");

      try (Connected application = Connected.loggedIn(setkeeper)) {
        Bank bank = new Bank(application.client());
        bank.open();
        Cli.launcher().ok("add", "shard", "-f", directory.toString());
        target.kubectl().ok("apply", "-f", directory.toString());
        setkeeper.ok("status", "--wait", "--timeout=10m");
        bank.moveHalfTo("shop-shard-1");
        LongStream.range(0, 10).forEach(number -> bank.transfer("shop", number));
        assertThat(bank.accountsByShard())
            .isEqualTo(Map.of("shop-shard-0", 50, "shop-shard-1", 50));

        Run held = setkeeper.run("drain", "shard", "shop-shard-0", "--no-remove");
        assertThat(held.err())
            .contains("its removal is on hold", "drain shard shop-shard-0 --remove");
        assertThat(held.exitCode()).isEqualTo(1);
        assertThat(bank.accountsByShard()).isEqualTo(Map.of("shop-shard-1", 100));
        assertThat(setkeeper.ok("drain", "shard", "shop-shard-0", "--remove"))
            .contains("kubectl delete");

        Bank.Audit audit = bank.audit();
        assertThat(audit.sum()).isEqualTo(Bank.SUM);
        assertThat(audit.wrongAccounts()).isEmpty();
        assertThat(audit.transfersOf("shop")).hasSize(10);
      }
      JsonNode shards = Status.pollUntilHealthy(setkeeper).path("shards");
      assertThat(
              shards
                  .valueStream()
                  .map(it -> it.path("name").asString() + " " + it.path("state").asString()))
          .containsExactlyInAnyOrder("shop-shard-0 removed", "shop-shard-1 active");
    }
  }

  private void create(TestSet config) {
    config
        .clusterCli()
        .ok(
            "create",
            "shop",
            "--shards=1",
            "--replicas=1",
            "--routers=1",
            "--database=" + Bank.DATABASE,
            "--roles=readWrite,clusterManager@admin",
            "--sidecar-image=" + target.keeperImage(),
            "--mongodb-image=" + target.mongodImage(),
            "--cpu=50m",
            "--memory=1Gi",
            "--output-dir=" + directory);
    target
        .kubectl()
        .ok(
            "label",
            "namespace",
            config.namespace(),
            "pod-security.kubernetes.io/enforce=restricted");
    target.kubectl().ok("create", "-f", directory.resolve("private/secrets.yaml").toString());
    target.kubectl().ok("apply", "-f", directory.toString());
  }
}
