package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Bank;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A sharded cluster in a sandbox, and the ways of clients to it. */
@Tag("long")
@Needs(Need.MONGOD)
class UpShardsIT {
  @RegisterExtension private final TestSet set = TestSet.inSandbox().stopped().build();

  private final Cli setkeeper = set.cli();
  private final Path directory = set.directory();

  @Test
  void aClusterKeepsItsDataAndItsCredentialsThroughARestartAndGrows() {
    assertThat(
            setkeeper.up(
                "--shards=2", "--auth", "--port=26410", "--set-parameter=enableTestCommands=1"))
        .contains("cluster/mongo is healthy: 2 shards, 2 routers")
        .doesNotContain("replicaSet=");
    String uri = setkeeper.ok("uri", "--login", "--database=bank");
    assertThat(uri).endsWith("@127.0.0.1:26410,127.0.0.1:26411/bank?authSource=admin");
    try (MongoClient client = MongoClients.create(uri)) {
      MongoDatabase admin = client.getDatabase("admin");
      admin.runCommand(new Document("configureFailPoint", "failCommand").append("mode", "off"));
      admin.runCommand(
          new Document("enableSharding", "bank").append("primaryShard", "mongo-shard-0"));
      Bank bank = new Bank(client);
      bank.open();
      bank.moveHalfTo("mongo-shard-1");
      bank.transfer("before", 1);
    }
    assertThat(setkeeper.ok("uri", "mongo-shard-0"))
        .contains("is a shard of cluster/mongo", "replicaSet=mongo-shard-0");

    setkeeper.ok("down");
    assertThat(setkeeper.ok("logs", "mongo-router-0")).contains("mongos");
    assertThat(setkeeper.up()).contains("is healthy: 2 shards").doesNotContain(" created");
    assertThat(setkeeper.up("--shards=3")).contains("is healthy: 3 shards");
    try (MongoClient client = MongoClients.create(uri)) {
      assertThat(new Bank(client).audit().transfersOf("before")).containsExactly(1L);
      assertThat(client.getDatabase("config").getCollection("shards").countDocuments())
          .isEqualTo(3);
    }
  }

  @Test
  void aCreatedClusterWithTlsServesACommandAndConnectFollowsItsRouters() {
    String files = directory.resolve("shop").toString();
    setkeeper.bare().ok("create", "shop", "--shards=1", "--replicas=1", "--routers=1", "-o", files);
    setkeeper.up("-f", files);
    String direct = setkeeper.ok("uri", "--login");
    insert(direct);
    aCommandCanWriteToADatabaseInWhichTheDeclaredUserHasNoRole(files);
    Cli outside = setkeeper.at("--kubeconfig", setkeeper.ok("kubeconfig"));
    assertThat(outside.ok("uri", "--internal"))
        .isEqualTo("mongodb://shop-router-0.shop-router.default.svc.cluster.local:27017/?tls=true");

    try (Connection connection =
        Connection.start(
            outside.builder("connect", "--port=26420", "-o", "json"), directory.resolve("words"))) {
      connection.awaitLine(
          "the proxy opens", line -> line.path("cluster").asString().equals("shop"));
      outside.ok("scale", "statefulset/shop-router", "--replicas=2");
      connection.awaitLine(
          "a second proxy",
          line -> line.path("uri").asString().equals("mongodb://127.0.0.1:26420,127.0.0.1:26421/"));
      outside.ok("delete", "pod/shop-router-0");
      await()
          .atMost(Duration.ofMinutes(1))
          .until(connection::words, it -> it.contains("shop-router-0 is back"));
      insert(direct.replaceFirst("@[^/]*", "@127.0.0.1:26420"));
      insert(direct.replaceFirst("@[^/]*", "@127.0.0.1:26421"));
      assertThat(connection.words()).doesNotContain("primary", "replica set");
    }
  }

  private void aCommandCanWriteToADatabaseInWhichTheDeclaredUserHasNoRole(String files) {
    List<String> up =
        new ArrayList<>(List.of("up", "-f", files, "--mongod", Cli.MONGOD, "--database=scratch"));
    up.addAll(setkeeper.place());

    Run command = setkeeper.at("--", "printenv", "MONGODB_URI").run(up).succeeded();

    String uri = command.out().lines().toList().getLast();
    assertThat(uri).startsWith("mongodb://setkeeper:").contains("/scratch?");
    try (MongoClient client = MongoClients.create(uri)) {
      client.getDatabase("scratch").getCollection("orders").insertOne(new Document());
    }
  }

  private static void insert(String uri) {
    try (MongoClient client = MongoClients.create(uri)) {
      Orders.of(client).insertOne(new Document());
    }
  }

  @Test
  void aMistakeIsRefusedBeforeASandboxStarts() {
    Map.of(
            "--shards=2",
            "the stand-in has no mongos",
            "--shards=0",
            "--shards=0 is too few",
            "--shards=1000",
            "1003 pods",
            "--routers=1",
            "Add --shards N",
            "--shards=1 --mongod-option=replSet=a",
            "can't set --replSet")
        .forEach((options, message) -> {
          Run run = setkeeper.run(("up -d --mongod=standin " + options).split(" ", -1));
          assertThat(run.out()).contains(message);
          assertThat(run.exitCode()).isEqualTo(2);
        });
    assertThat(setkeeper.state()).doesNotExist();
  }
}
