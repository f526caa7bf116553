package io.setkeeper.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class SandboxTlsTest {
  private static final String CA = "-----BEGIN CERTIFICATE-----";

  private final StateDirectory state;

  SandboxTlsTest(@TempDir Path directory) {
    state = new StateDirectory(directory);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void aSetWithoutPodsIsReachedWithTheCaInItsSecret(int replicas) throws IOException {
    assertThat(ca(replicas, "")).hasContent(CA);
  }

  @Test
  void theFilesOfAPodThatIsTerminatingOrStartingAreNotUsed() throws IOException {
    write("db-0", "ca.crt");
    write("db-0", "tls.pem");
    write("db-1", "ca.crt");
    write("db-2", "ca.crt");
    write("db-2", "tls.pem");
    String pods =
        """
        {"metadata": {"name": "db-0", "deletionTimestamp": "2027-01-01T00:00:00Z"}},
        {"metadata": {"name": "db-1"}}, {"metadata": {"name": "db-2"}}
        """;

    assertThat(ca(3, pods)).startsWith(state.volumeOfPod("shop", "db-2", "tls"));
  }

  private void write(String pod, String file) throws IOException {
    Files.createFile(Files.createDirectories(state.volumeOfPod("shop", pod, "tls")).resolve(file));
  }

  private Path ca(int replicas, String pods) throws IOException {
    String statefulSet =
        """
        {"metadata": {"name": "db", "namespace": "shop"}, "spec": {"replicas": %d, "template": {"spec": {
          "volumes": [{"name": "tls", "secret": {"secretName": "db-tls"}}],
          "containers": [{"name": "mongo", "image": "mongo", "volumeMounts": [{"name": "tls", "mountPath": "/tls"}],
            "command": ["mongod", "--replSet=rs0", "--tlsMode=requireTLS", "--tlsCAFile=/tls/ca.crt",
                        "--tlsCertificateKeyFile=/tls/tls.pem", "--tlsAllowConnectionsWithoutCertificates"]}]}}}}
        """
            .formatted(replicas);
    MongoSet set = MongoSet.of(Json.parse(statefulSet)).orElseThrow();
    ObjectNode secret = Meta.create("v1", "Secret", "shop", "db-tls");
    Json.with(secret, "data").put("ca.crt", Base64.getEncoder().encodeToString(CA.getBytes(UTF_8)));
    try (FakeApi api = new FakeApi()) {
      var _ =
          api.with("GET " + set.ref().path(), statefulSet)
              .with("GET /api/v1/namespaces/shop/secrets/db-tls", secret.toString())
              .with("GET /api/v1/namespaces/shop/pods", "{\"items\": [%s]}".formatted(pods))
              .kubeconfig(state.path());
      return SandboxTls.of(state, set).flatMap(TlsSettings::ca).orElseThrow();
    }
  }
}
