package io.setkeeper.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.core.sharding.Catalog;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.status.problem.DirectoryTarget;
import io.setkeeper.status.view.ClusterTable;
import io.setkeeper.status.view.Colours;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.MongoWire;
import io.setkeeper.testkit.TempDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ServerSocketFactory;
import org.bson.BsonDocument;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** The status of a sharded cluster whose router runs, but can't be queried. */
class RouterDiagnosisTest {
  private static final Authority OWN = Authority.named("own");
  private static final String HOST = "db-router-0.db-router.shop.svc.cluster.local";
  private static final String SETS = "GET /apis/apps/v1/namespaces/shop/statefulsets";
  private static final String CORE = "GET /api/v1/namespaces/shop/";
  private static final String TLS =
      "--tlsMode=requireTLS --tlsCAFile=/tls/ca.crt --tlsCertificateKeyFile=/tls/tls.pem";

  private static final Map<String, Future<ClusterStatus>> READINGS = new HashMap<>();

  /** The driver reports a failed handshake only after a timeout, so all readings start at once. */
  @BeforeAll
  static void read(@TempDir Path directory) {
    Authority other = Authority.named("other");
    MongodAccess trusting =
        new MongodAccess(Optional.empty(), Optional.of(TlsSettings.trusting(OWN.ca(directory))));
    MongodAccess outdated =
        new MongodAccess(Optional.of(Credentials.of("setkeeper", "old")), Optional.empty());
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      READINGS.put(
          "ca",
          threads.submit(
              () -> diagnose(other.server(other.issue("db", HOST), false), TLS, trusting, true)));
      READINGS.put(
          "password",
          threads.submit(
              () -> diagnose(ServerSocketFactory.getDefault(), "--keyFile=/key", outdated, true)));
      READINGS.put(
          "secret",
          threads.submit(() ->
              diagnose(OWN.server(OWN.issue("db", HOST), false), TLS, MongodAccess.OPEN, false)));
    }
  }

  private static ClusterStatus reading(String fault) throws Exception {
    return Objects.requireNonNull(READINGS.get(fault)).get();
  }

  @Test
  void aCertificateFromAnotherCaIsAFailedHandshake() throws Exception {
    ClusterStatus status = reading("ca");

    assertThat(text(status))
        .contains(
            "secret/db-tls: its CA has not signed the certificate in use on db-router-0",
            "kubectl delete pod db-router-0");
    assertThat(status.json().at("/routers/0/failure").asString(""))
        .isEqualTo("the TLS handshake fails");
  }

  @Test
  void aRejectedPasswordIsNamedAlthoughTheRouterReportsItsVersion() throws Exception {
    ClusterStatus status = reading("password");

    assertThat(text(status))
        .contains(
            "pod/db-router-0: the server is running",
            "authentication fails",
            "Check MONGODB_USERNAME and MONGODB_PASSWORD")
        .doesNotContain("can't be queried");
    assertThat(status.json().at("/routers/0/failure").asString(""))
        .isEqualTo("authentication fails");
  }

  /** Without the Secret, the command has no CA, and connects without TLS. */
  @Test
  void aMissingTlsSecretReplacesTheFailureThatItCauses() throws Exception {
    ClusterStatus status = reading("secret");

    assertThat(text(status))
        .contains("the Secret db-tls does not exist")
        .doesNotContain("the TLS handshake fails");
  }

  private static String text(ClusterStatus status) {
    return String.join("\n", ClusterTable.render(status, Colours.NONE, List.of()));
  }

  private static void storeTlsSecret(FakeApi api) {
    ObjectNode secret = Json.object();
    secret.putObject("stringData").put("ca.crt", OWN.pem()).put("tls.pem", OWN.memberPem(HOST));
    api.with(CORE + "secrets/db-tls", secret.toString());
  }

  /** The first reading, as by one call of {@code status}. It is repeated after a timeout. */
  private static ClusterStatus diagnose(
      ServerSocketFactory sockets, String options, MongodAccess access, boolean hasSecret)
      throws IOException {
    try (FakeApi api = new FakeApi();
        TempDirectory directory = TempDirectory.create("router-");
        ServerSocket router = sockets.createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Kube kube = Kube.open(api.kubeconfig(directory.path()))) {
      if (hasSecret) {
        storeTlsSecret(api);
      }
      Thread.startVirtualThread(() -> serve(router));
      declare(api, "mongos --port=" + router.getLocalPort() + " " + options);
      ShardedCluster cluster = ShardedCluster.find(kube, "shop", "db").orElseThrow();
      return await()
          .atMost(Duration.ofMinutes(1))
          .until(
              () -> {
                try (ClusterStatusReader reader =
                    new ClusterStatusReader(
                        kube,
                        new DirectoryTarget(),
                        cluster,
                        _ -> access,
                        InstantSource.system())) {
                  return reader.diagnose();
                }
              },
              it ->
                  !it.snapshot()
                      .catalog()
                      .equals(new Catalog.Unknown("db-router-0: no answer in time")));
    }
  }

  private static void declare(FakeApi api, String command) {
    String spec =
        """
        {"volumes": [{"name": "tls", "secret": {"secretName": "db-tls"}}],
         "containers": [{"name": "mongos", "image": "mongo:8.0", "command": ["%s"],
           "volumeMounts": [{"name": "tls", "mountPath": "/tls"}]}]}
        """
            .formatted(command.replace(" ", "\", \""));
    String set =
        """
        {"apiVersion": "apps/v1", "kind": "StatefulSet",
         "metadata": {"name": "db-router", "namespace": "shop", "uid": "s",
           "labels": {"setkeeper.io/cluster": "db"}},
         "spec": {"replicas": 1, "serviceName": "db-router", "template": {"spec": %s}}}
        """
            .formatted(spec);
    String pod =
        """
        {"apiVersion": "v1", "kind": "Pod", "spec": %s,
         "metadata": {"name": "db-router-0", "namespace": "shop", "uid": "p", "ownerReferences":
           [{"kind": "StatefulSet", "name": "db-router", "uid": "s", "controller": true}]},
         "status": {"phase": "Running", "podIP": "127.0.0.1",
           "conditions": [{"type": "Ready", "status": "True"}],
           "containerStatuses": [{"name": "mongos", "ready": true, "state": {"running": {}}}]}}
        """
            .formatted(spec);
    api.with(SETS, "{\"metadata\": {}, \"items\": [" + set + "]}")
        .with(SETS + "/db-router", set)
        .with(CORE + "pods", "{\"metadata\": {}, \"items\": [" + pod + "]}")
        .with(CORE + "pods/db-router-0", pod);
  }

  private static void serve(ServerSocket router) {
    try (Socket client = router.accept()) {
      Thread.startVirtualThread(() -> serve(router));
      while (true) {
        MongoWire.Request request = MongoWire.read(client.getInputStream());
        MongoWire.reply(
            client.getOutputStream(),
            request,
            BsonDocument.parse(reply(request.command().getFirstKey())));
      }
    } catch (IOException _) {
      // The client has disconnected, or the test is over.
    }
  }

  /** A mongos that accepts no password. Up to MongoDB 8.0, buildInfo needs none. */
  private static String reply(String command) {
    return switch (command) {
      case "hello", "isMaster" -> "{ok: 1, ismaster: true, msg: 'isdbgrid', maxWireVersion: 25}";
      case "buildInfo" -> "{ok: 1, version: '8.0.23'}";
      case "saslStart" -> "{ok: 0, code: 18, errmsg: 'Authentication failed.'}";
      default -> "{ok: 0, code: 13, errmsg: 'Command " + command + " requires authentication'}";
    };
  }
}
