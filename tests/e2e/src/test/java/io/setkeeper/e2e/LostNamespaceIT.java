package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.fixture.Access;
import io.setkeeper.fixture.Connected;
import io.setkeeper.fixture.Containers;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The worst day: the namespace of a set with authentication and TLS is deleted. Only the bucket and
 * its password are left.
 */
@Tag("long")
@Tag("cluster")
@Needs({Need.MONGOD, Need.RESTIC, Need.S3})
@ClusterNeeds({ClusterNeeds.Thing.MONGOD, ClusterNeeds.Thing.BACKUPS, ClusterNeeds.Thing.NODE})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LostNamespaceIT {
  private static final String NAMESPACE = "lost";
  private static final String PASSWORD = "a-new-one";
  private static final Document ORDER = new Document("_id", "the last order");

  private final Target target = Target.fromProperties();
  private Bucket bucket;
  private Map<String, String> variables;

  @BeforeAll
  void theNamespaceIsDeleted(@TempDir Path directory) throws IOException {
    bucket = new Bucket(target.node().orElseThrow(), directory);
    variables = new HashMap<>(bucket.forReading());
    variables.putAll(Map.of("MONGODB_USERNAME", Access.USER, "MONGODB_PASSWORD", PASSWORD));
    try (TestSet set = production()) {
      set.awaitWhole(3, 3);
      TestSet.patiently("a copy").until(() -> set.backups().report().has("copied"));
      try (Connected live = Connected.of(set.clusterCli(), "connect");
          MongoClient client = client(live.said(), Access.PASSWORD)) {
        Orders.of(client).insertOne(ORDER);
      }
      long written = Instant.now().getEpochSecond();
      TestSet.patiently("the archive, and the description")
          .pollInterval(Duration.ofSeconds(5))
          .until(
              this::listed,
              it ->
                  it.at("/replicaSets/0/windows/0/to").asLong(0) >= written
                      && it.path("format").asInt() == 2);
    }
    try (KubernetesClient client = target.client()) {
      TestSet.patiently("the end of the namespace")
          .until(() -> client.namespaces().withName(NAMESPACE).get() == null);
    }
  }

  private TestSet production() {
    return TestSet.inNamespace(NAMESPACE)
        .backups(bucket.addressInCluster())
        .secured(Authority.rsa())
        .changingPod(pod -> {
          List<EnvVar> backup = Containers.named(pod, "backup").getEnv();
          bucket.forWriting().forEach((name, value) -> backup.add(new EnvVar(name, value, null)));
        })
        .start();
  }

  private JsonNode listed() {
    String json =
        Cli.launcher()
            .with(variables)
            .ok("backup", "list", "--from", bucket.address(), "-o", "json");
    return JsonMapper.shared().readTree(json).at("/statefulSets/0");
  }

  @AfterAll
  void end() {
    if (bucket != null) {
      bucket.close();
    }
  }

  @Test
  void theLastSecondComesBackOnTheCluster() {
    Cli setkeeper = Target.cli(target.kubeconfig(), NAMESPACE).with(variables);
    try (TestSet restored = TestSet.existing(target, NAMESPACE, "mongo")) {
      String said =
          setkeeper.ok(
              "restore",
              "--from",
              bucket.address(),
              "--to=latest",
              "--into",
              NAMESPACE,
              "--timeout=4m",
              "--keep-storage-keys",
              "--repository-in-cluster",
              bucket.addressInCluster());

      assertThat(said).contains("rs0 is healthy: 3 members", "certificates from a new CA");
      try (Connected copy = Connected.of(restored.clusterCli(), "connect");
          MongoClient client = client(copy.said(), PASSWORD)) {
        assertThat(Orders.of(client).find()).containsExactly(ORDER);
      }
    }
  }

  @Test
  void theLastSecondComesBackInASandbox() {
    try (TestSet sandbox = TestSet.inSandbox().stopped().start()) {
      Cli laptop = sandbox.cli().with(variables).with(Map.of("SETKEEPER_MONGOD", Cli.MONGOD));
      String said =
          laptop.ok(
              "restore", "--from", bucket.address(), "--to=latest", "--replicas=1", "--timeout=4m");

      try (MongoClient client = client(said, PASSWORD)) {
        assertThat(Orders.of(client).find()).containsExactly(ORDER);
      }
    }
  }

  /** A client for the connection string that a command has printed. */
  private static MongoClient client(String said, String password) {
    String uri =
        said.lines().filter(line -> line.startsWith("mongodb://")).findFirst().orElseThrow();
    return MongoClients.create(
        uri.replace("://", "://%s:%s@".formatted(Access.USER, password)) + "&w=majority");
  }
}
