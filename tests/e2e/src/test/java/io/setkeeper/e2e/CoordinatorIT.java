package io.setkeeper.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * The coordinator of a cluster with authentication and TLS, driven only by manifests and
 * annotations.
 */
@Tag("long")
@Tag("sandbox")
@ClusterNeeds({ClusterNeeds.Thing.MONGOD, ClusterNeeds.Thing.SANDBOX})
@Needs(Need.KUBECTL)
class CoordinatorIT {
  private static final String NAMESPACE = "coordinator";
  private static final String LEAVING = "shop-shard-1";
  private static final List<String> PARTS =
      List.of("shop-router", "shop-shard-0", LEAVING, "shop-config");

  private final Target target = Target.fromProperties();
  private final Authority authority = Authority.rsa();
  private final TestSet config =
      TestSet.inNamespace(NAMESPACE).emptyFor("shop-config").credentials("keeper:first").start();
  @TempDir private Path directory = Path.of("");

  @Test
  void aClusterFormsRenewsItsRoutersAndFinishesADrainAfterAFailover() throws IOException {
    try (config) {
      createWithTheConfigServersLast();
      awaitState("shop-shard-0", "active");
      awaitState(LEAVING, "active");
      aNewPasswordIsPublishedWithTheRouters();
      String published = connection().getMetadata().getResourceVersion();
      issueCertificate();
      try (LocalPortForward forward =
              config.client().pods().resource(config.pod("shop-router-0")).portForward(27017);
          MongoClient application =
              MongoClients.create(
                  "mongodb://shop-app:second@127.0.0.1:%d/shop"
                      .formatted(forward.getLocalPort()))) {
        router("{enableSharding: 'shop', primaryShard: 'shop-shard-1'}");
        MongoDatabase shop = application.getDatabase("shop");
        shop.getCollection("plain").insertOne(new Document());
        shop.getCollection("sharded").insertOne(new Document());
        router("{shardCollection: 'shop.sharded', key: {_id: 1}}");
        router("{balancerStop: 1}");

        drainThroughAFailover();

        assertThat(List.of("plain", "sharded"))
            .allMatch(it -> shop.getCollection(it).countDocuments() == 1);
      }
      assertThat(connection().getMetadata().getResourceVersion()).isEqualTo(published);
      TestSet.patiently("the router's certificate")
          .until(() -> sidecarLogs().contains("Router shop-router-0 has read its renewed"));
      assertThat(sidecarLogs()).contains("wait for the move of shop.plain");
      assertThat(config.events())
          .extracting(Event::getReason)
          .contains("AddShard", "DrainShard", "StartBalancer", "MovePrimary", "RemoveShard");
      config.kubectl().ok("annotate", "statefulset/" + LEAVING, "setkeeper.io/drain-");
      assertThat(Status.pollUntilHealthy(config.clusterCli()).path("shards").toString())
          .contains("removed");
      TestSet.patiently("the history")
          .until(() -> config.clusterCli().ok("history").contains("Remove shard " + LEAVING));
    }
  }

  private void createWithTheConfigServersLast() throws IOException {
    config
        .clusterCli()
        .ok(
            "create",
            "shop",
            "--shards=2",
            "--replicas=1",
            "--routers=1",
            "--sidecar-image=" + target.keeperImage(),
            "--output-dir=" + directory);
    config.kubectl().ok("create", "-f", directory.resolve("private/secrets.yaml").toString());
    change("shop-auth", Map.of("username", "keeper", "password", "first"));
    issueCertificate();
    for (String part : PARTS) {
      Path file = directory.resolve(part + ".yaml");
      // The test's own connections have no TLS.
      Files.writeString(file, Files.readString(file).replace("requireTLS", "preferTLS"));
      config.kubectl().ok("apply", "-f", file.toString());
    }
    config.scale(2);
  }

  private void aNewPasswordIsPublishedWithTheRouters() {
    change("shop-app", Map.of("password", "second"));
    String uri =
        TestSet.patiently("the new password")
            .until(
                () -> config.secret("shop-app-connection", "uri"), it -> it.contains(":second@"));
    assertThat(uri)
        .contains("@shop-router-0.shop-router.coordinator.")
        .doesNotContain("replicaSet");
  }

  private void drainThroughAFailover() {
    String primary = config.awaitWhole(2, 2).self();
    config.kubectl().ok("annotate", "statefulset/" + LEAVING, "setkeeper.io/drain=true");
    TestSet.patiently("the move")
        .until(() -> router("{currentOp: 1}").toJson().contains("RecipientService"));
    config.mongods().run(config.pod(primary), new Document("replSetStepDown", 60));
    awaitState(LEAVING, "removed");
  }

  /** Writes the Secret as cert-manager does. */
  private void issueCertificate() {
    String[] names =
        PARTS.stream()
            .map(it -> "*.%s.%s.svc.cluster.local".formatted(it, NAMESPACE))
            .toArray(String[]::new);
    change(
        "shop-tls",
        Map.of("ca.crt", authority.pem(), "tls-combined.pem", authority.memberPem(names)));
  }

  private void awaitState(String shard, String state) {
    TestSet.patiently(shard + " " + state)
        .until(
            () ->
                JsonMapper.shared()
                    .readTree(config.shardsReport())
                    .path(shard)
                    .path("state")
                    .asString(""),
            state::equals);
  }

  private void change(String name, Map<String, String> values) {
    Secret secret = secret(name);
    values.forEach((key, value) ->
        secret.getData().put(key, Base64.getEncoder().encodeToString(value.getBytes(UTF_8))));
    config.client().resource(secret).update();
  }

  private Secret connection() {
    return secret("shop-app-connection");
  }

  private Secret secret(String name) {
    return config.client().secrets().inNamespace(NAMESPACE).withName(name).require();
  }

  private String sidecarLogs() {
    return config.kubectl().ok("logs", "shop-config-0", "-c", "setkeeper")
        + config.kubectl().ok("logs", "shop-config-1", "-c", "setkeeper");
  }

  private Document router(String command) {
    return config.mongods().run(config.pod("shop-router-0"), Document.parse(command));
  }
}
