package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The options of {@code up} that give an application the connection string that it needs. */
@Needs(Need.MONGOD)
class UpOptionsIT {
  private static final String KEY = "{name: SETKEEPER_KEY_FILE, value: /keys/key}";
  private static final String USER =
      "{name: MONGODB_USERNAME, value: ann}, {name: MONGODB_PASSWORD, valueFrom: {secretKeyRef:"
          + " {name: shop, key: password}}}";
  private static final String SET =
      """
      {apiVersion: v1, kind: Secret, metadata: {name: shop}, stringData: {key: abcd+fgh, password: 'a b@c:/+'}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {clusterIP: None, selector: {app: shop}}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: shop}
      spec:
        serviceName: shop
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            volumes: [{name: key, secret: {secretName: shop, defaultMode: 0400}}]
            containers:
            - name: mongo
              image: mongo:8.0
              command: [mongod, --replSet, rs0, --keyFile, /keys/key]
              volumeMounts: [{name: key, mountPath: /keys}]
            - name: sidecar
              image: setkeeper/keeper:1.0
              volumeMounts: [{name: key, mountPath: /keys}]
              env: [{name: MONGO_SIDECAR_POD_LABELS, value: app=shop}, VARIABLES]
      """;

  @RegisterExtension private final TestSet set = TestSet.inSandbox().stopped().build();

  private final Cli setkeeper = set.cli();
  private final Path directory = set.directory();

  private String file(String variables) throws IOException {
    return Files.writeString(directory.resolve("set.yaml"), SET.replace("VARIABLES", variables))
        .toString();
  }

  /** The value that the command of {@code up} finds in a variable. */
  private String variable(Cli cli, String name, String... options) {
    List<String> words = new ArrayList<>(List.of("up"));
    words.addAll(cli.place());
    words.addAll(List.of(options));
    return cli.at("--", "printenv", name).run(words).succeeded().out().lines().toList().getLast();
  }

  private static String refusal(Cli cli, String... options) {
    Run run =
        cli.run(
            Stream.concat(Stream.of("up", "-d", "--mongod", Cli.MONGOD), Stream.of(options))
                .toList());
    assertThat(run.exitCode()).as(run.out()).isEqualTo(2);
    return run.out();
  }

  private static void writeInATransaction(String uri) {
    try (MongoClient client = MongoClients.create(uri);
        ClientSession session = client.startSession()) {
      session.withTransaction(() ->
          client.getDatabase("shop").getCollection("orders").insertOne(session, new Document()));
    }
  }

  @Test
  void aCreatedSetRunsWithoutCertManagerAndWithoutItsBackupsAndTheCommandIsItsApplication() {
    String shop = directory.resolve("shop").toString();
    setkeeper
        .bare()
        .ok(
            "create",
            "shop",
            "-n",
            "shop",
            "-o",
            shop,
            "--cert-manager",
            "--backup=s3:http://127.0.0.1:1/shop");

    assertThat(setkeeper.up("-f", shop, "--replicas=1"))
        .contains("runs without its backups")
        .doesNotContain("Warning");

    String uri = variable(setkeeper, "MONGODB_URI", "-f", shop);
    assertThat(uri)
        .matches("mongodb://shop-app:.+/shop\\?replicaSet=shop&authSource=shop")
        .isEqualTo(setkeeper.ok("uri", "--login"));
    writeInATransaction(uri);
  }

  @Test
  void theCommandGetsCredentialsPortAndDatabaseInItsOwnVariable() {
    String said = setkeeper.up("--replicas=1", "--auth", "--port=26310", "--database=shop");

    String uri =
        variable(setkeeper, "DATABASE_URL", "--auth", "--database=shop", "--uri-env=DATABASE_URL");

    assertThat(uri)
        .matches("mongodb://root:\\w{32}@127.0.0.1:26310/shop\\?replicaSet=rs0&authSource=admin")
        .isEqualTo(setkeeper.ok("uri", "--login", "--database=shop"));
    assertThat(said).contains("mongodb://127.0.0.1:26310/shop?").doesNotContain("root:");
    writeInATransaction(uri);
  }

  @Test
  void aShardedClusterCommitsATransactionThroughItsRouter() {
    setkeeper.up("--shards=1", "--replicas=1", "--routers=1");

    String uri = setkeeper.ok("uri");
    assertThat(uri).doesNotContain("replicaSet=");
    writeInATransaction(uri);
  }

  @Test
  @Tag("long")
  void explainSeesWithTheKeyFileThatANewPodIsEmpty() {
    setkeeper.up("--replicas=1", "--auth");
    try (Kube kube = Kube.open(setkeeper.state().resolve("kubeconfig"))) {
      kube.patch(
          Ref.to(Kind.STATEFUL_SET, "default", "mongo"),
          Json.parse(
              """
              {"metadata": {"annotations": {"setkeeper.io/paused": "true"}}, "spec": {"replicas": 2}}
              """));
    }

    Awaitility.await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(
            () -> assertThat(setkeeper.ok("explain")).contains("no config yet, and empty"));
  }

  @Test
  @Tag("long")
  void theUserOfTheFilesIsUsedUnlessTheEnvironmentHasOne() throws IOException {
    String file = file(USER);
    setkeeper.up("-f", file);

    String uri = variable(setkeeper, "MONGODB_URI", "-f", file);

    assertThat(uri).startsWith("mongodb://ann:a%20b%40c%3A%2F%2B@");
    try (MongoClient client = MongoClients.create(uri)) {
      client
          .getDatabase("admin")
          .runCommand(Document.parse("{createUser: 'bob', pwd: 'his', roles: ['root']}"));
    }
    Cli asBob = setkeeper.with(Map.of("MONGODB_USERNAME", "bob", "MONGODB_PASSWORD", "his"));
    assertThat(variable(asBob, "MONGODB_URI", "-f", file)).startsWith("mongodb://bob:his@");
  }

  @Test
  @Tag("long")
  void aKeyFileIsEnoughToAuthenticate() throws IOException {
    setkeeper.up("-f", file(KEY));

    assertThat(setkeeper.run("status").exitCode()).isZero();
    writeInATransaction(setkeeper.ok("uri", "--login"));
  }

  @Test
  @Tag("long")
  void missingCredentialsStopUpBeforeAnythingIsCreated() throws IOException {
    assertThat(refusal(setkeeper, "-f", file("")))
        .contains("container sidecar has no credentials")
        .doesNotContain(" created");
    assertThat(refusal(setkeeper, "-f", file(USER.replace("shop", "vault"))))
        .contains("Secret vault, which is missing");
  }

  @Test
  @Tag("long")
  void credentialsThatAreMeantForAnotherSetAreNamed() throws IOException {
    Cli asBob = setkeeper.with(Map.of("MONGODB_USERNAME", "bob", "MONGODB_PASSWORD", "sesame"));

    assertThat(refusal(asBob, "-f", file(USER)))
        .contains("rejects the credentials of bob@admin")
        .doesNotContain("sesame");
  }

  @Test
  @Tag("long")
  void anExistingSetMovesToOtherPortsButKeepsItsOptions() throws IOException {
    assertThat(setkeeper.up("--replicas=2", "--port=26320")).contains(":26320,127.0.0.1:26321/");
    assertThat(setkeeper.up("--port=26321")).contains(":26321,127.0.0.1:26322/");
    writeInATransaction("mongodb://127.0.0.1:26322/?replicaSet=rs0");

    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(refusal(setkeeper, "--port=" + taken.getLocalPort()))
          .contains(taken.getLocalPort() + " can't be used");
    }
    assertThat(refusal(setkeeper, "--auth")).contains("already, without --auth");
    assertThat(refusal(setkeeper, "--mongod-option=notablescan"))
        .contains("already, without this --notablescan");
  }

  @Test
  @Tag("long")
  void aMongodThatWouldNotRunAsRootGetsAuthenticationToo() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("open.yaml"),
            SET.replace("VARIABLES", "").replaceFirst("command: .*", "args: [--replSet, rs0]"));
    setkeeper
        .with(Map.of("MONGODB_USERNAME", "bob", "MONGODB_PASSWORD", "his"))
        .up("-f", file.toString(), "--auth");

    assertThat(setkeeper.ok("uri", "--login")).startsWith("mongodb://bob:his@");
    assertThatThrownBy(() -> writeInATransaction(setkeeper.ok("uri")))
        .hasMessageContaining("Unauthorized");
  }

  @Test
  @Tag("long")
  void aParameterThatMongodRefusesEndsUp() {
    assertThat(refusal(setkeeper, "--replicas=1", "--set-parameter=nosuch=1"))
        .contains("'nosuch'", "Correct --set-parameter");
  }
}
