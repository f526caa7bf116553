package io.setkeeper.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class SandboxTlsTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void aSetWithoutPodsIsReachedWithTheCaInItsSecret(int replicas, @TempDir Path directory)
      throws IOException {
    String statefulSet =
        """
        {"metadata": {"name": "db", "namespace": "shop"}, "spec": {"replicas": %d, "template": {"spec": {
          "volumes": [{"name": "tls", "secret": {"secretName": "db-tls"}}],
          "containers": [{"name": "mongo", "image": "mongo", "volumeMounts": [{"name": "tls", "mountPath": "/tls"}],
            "command": ["mongod", "--replSet=rs0", "--tlsMode=requireTLS", "--tlsCAFile=/tls/ca.crt",
                        "--tlsAllowConnectionsWithoutCertificates"]}]}}}}
        """
            .formatted(replicas);
    MongoSet set = MongoSet.of(Json.parse(statefulSet)).orElseThrow();
    String ca = "-----BEGIN CERTIFICATE-----";
    ObjectNode secret = Meta.create("v1", "Secret", "shop", "db-tls");
    Json.with(secret, "data").put("ca.crt", Base64.getEncoder().encodeToString(ca.getBytes(UTF_8)));
    try (FakeApi api = new FakeApi()) {
      var _ =
          api.with("GET " + set.ref().path(), statefulSet)
              .with("GET /api/v1/namespaces/shop/secrets/db-tls", secret.toString())
              .with("GET /api/v1/namespaces/shop/pods", "{\"items\": []}")
              .kubeconfig(directory);

      assertThat(
              SandboxTls.of(new StateDirectory(directory), set)
                  .flatMap(TlsSettings::ca)
                  .orElseThrow())
          .hasContent(ca);
    }
  }
}
