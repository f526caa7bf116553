package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.MongoException;
import com.mongodb.MongoSecurityException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.bson.Document;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The upgrade and the rotations of a sharded cluster with authentication and TLS, each killed on
 * its way. The tests share one cluster, and those that add pods come last.
 */
@Needs({Need.MONGOD, Need.FORMER_MONGOD})
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterDayTwoIT {
  private static final String PATIENCE = "--timeout=150s";

  @RegisterExtension private static final TestSet set = TestSet.inSandbox().stopped().build();

  private static final Cli setkeeper = set.cli();

  @BeforeAll
  static void upWithTheFormerVersion() {
    String files = set.directory().resolve("shop").toString();
    setkeeper
        .bare()
        .ok(
            "create",
            "shop",
            "--user=app",
            "--shards=1",
            "--replicas=1",
            "--routers=1",
            "--mongodb-image=" + InstalledVersion.of(Need.FORMER_MONGOD),
            "-o",
            files);
    setkeeper.ok("up", "-d", "--mongod", Need.FORMER_MONGOD.program().toString(), "-f", files);
  }

  @BeforeEach
  void awaitHealth() {
    setkeeper.ok("status", "--wait", PATIENCE);
  }

  private String uri() {
    return setkeeper.ok("uri", "--login").lines().toList().getLast();
  }

  private static void write(MongoClient client) {
    Orders.of(client).insertOne(new Document());
  }

  private static void logInAndWrite(String uri) {
    try (MongoClient client = MongoClients.create(uri)) {
      write(client);
    }
  }

  @Test
  @Order(1)
  void anUpgradeTurnsAroundContinuesAndIsFinishedThroughARouter() {
    String to = InstalledVersion.of(Need.MONGOD).toString();
    String[] upgrade = {"upgrade", "--to", to, "--mongod", Cli.MONGOD, PATIENCE};
    assertThat(set.refused("upgrade", "shop-shard-0", "--finish").all())
        .contains("upgrade cluster/shop");
    assertThat(set.refused("rotate", "password", "shop-config").all())
        .contains("password cluster/shop");
    assertThat(set.refused("tls", "off", "shop-config").all()).contains("tls off cluster/shop");
    assertThat(set.refused("auth", "off", "shop-shard-0").all()).contains("auth off cluster/shop");

    setkeeper.killAt("shop-router: Replacing", upgrade);
    assertThat(setkeeper.ok("upgrade", "--back", PATIENCE))
        .containsSubsequence(
            "shop-router: Replacing",
            "shop-shard-0: Replacing",
            "shop-config: Replacing",
            "Started the balancer");
    setkeeper.killAt("shop-config: Replacing", upgrade);
    assertThat(setkeeper.ok(upgrade))
        .containsSubsequence(
            "shop-shard-0: Replacing",
            "shop-router: Replacing",
            "Started the balancer",
            "cluster/shop --finish");
    assertThat(setkeeper.ok("upgrade", "--finish", PATIENCE))
        .containsSubsequence("through a router", "with all its features");

    assertThat(set.refused("upgrade", "--back").all()).contains("Can't roll back");
    logInAndWrite(uri());
  }

  @Test
  @Order(2)
  void allPartsTrustANewCaBeforeAnyShowsItsCertificate() {
    setkeeper.killAt("shop-shard-0: Replacing", "rotate", "certificates", "--new-ca", PATIENCE);
    assertThat(setkeeper.ok("rotate", "certificates", "--new-ca", PATIENCE))
        .containsSubsequence("shop-router: Replacing", "rotate certificates cluster/shop");
    setkeeper.killAt("Wrote the new certificate", "rotate", "certificates", PATIENCE);
    assertThat(setkeeper.ok("rotate", "certificates", PATIENCE))
        .containsSubsequence(
            "Removed the previous CA",
            "shop-config: Replacing",
            "shop-shard-0: Replacing",
            "shop-router: Replacing",
            "present the new certificate");

    awaitHealth();
    logInAndWrite(uri());
  }

  @Test
  @Order(3)
  void noAuthenticationFailsWhileTheKeyAndThePasswordsChange() {
    setkeeper.ok("scale", "statefulset/shop-router", "--replicas=2");
    Status.awaitHealthy(setkeeper, it -> it.path("routers").size() == 2);
    setkeeper.ok("scale", "statefulset/shop-config", "--replicas=3");
    awaitHealth();
    String uri = uri();

    CompletableFuture<Void> rotations =
        CompletableFuture.runAsync(() -> {
          setkeeper.killAt("shop-shard-0: Replacing", "rotate", "key-file", PATIENCE);
          assertThat(setkeeper.ok("rotate", "key-file", PATIENCE))
              .containsSubsequence(
                  "is already in progress",
                  "shop-router: Replacing",
                  "Removed the previous key",
                  "shop-config: Replacing",
                  "shop-shard-0: Replacing",
                  "shop-router: Replacing");
          setkeeper.killAt("shop-config: Replacing", "rotate", "password", PATIENCE);
          assertThat(setkeeper.ok("rotate", "password", PATIENCE))
              .containsSubsequence("is already in progress", "shop-shard-0: Replacing")
              .doesNotContain("shop-router");
          setkeeper.ok("rotate", "password", "--user=app", PATIENCE);
        });
    List<MongoException> failures = new ArrayList<>();
    await()
        .pollInterval(Duration.ofMillis(500))
        .atMost(Duration.ofMinutes(20))
        .until(() -> {
          try {
            logInAndWrite(uri);
          } catch (MongoException e) {
            failures.add(e);
          }
          return rotations.isDone();
        });
    rotations.join();

    logInAndWrite(uri());
    try (MongoClient former = MongoClients.create(uri + "&appName=straggler")) {
      write(former);
      assertThat(set.refused("rotate", "password", "--user=app", "--finish").all())
          .contains("straggler");
    }
    setkeeper.ok("rotate", "password", "--user=app", "--finish", PATIENCE);
    awaitHealth();
    // The only member of the shard restarts, so a write may fail.
    assertThat(failures).noneMatch(MongoSecurityException.class::isInstance);
  }

  @Test
  @Order(4)
  void oneShardGetsBiggerVolumesAndANewMember() {
    setkeeper.ok("scale", "statefulset/shop-shard-0", "--replicas=3");
    awaitHealth();
    assertThat(set.refused("resize", "shop", "--storage=500Gi").all()).contains("shop-shard-0");

    setkeeper.ok("resize", "shop-shard-0", "--storage=500Gi", PATIENCE);
    setkeeper.ok("replace", "pod/shop-shard-0-2", PATIENCE);

    awaitHealth();
    logInAndWrite(uri());
  }
}
