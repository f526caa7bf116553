package io.setkeeper.operations.security.rotate;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.TestCertificate;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The connection to members that demand certificates, from a machine that has none. */
class MemberTlsCredentialsTest {
  private static final PodTemplate TEMPLATE =
      new PodTemplate(
          Json.parse(
              """
              {"containers": [
                 {"name": "mongo", "image": "mongo",
                  "command": ["mongod", "--replSet", "rs0", "--tlsMode", "requireTLS",
                              "--tlsCertificateKeyFile", "/tls/tls.pem", "--tlsCAFile", "/tls/ca.crt"],
                  "volumeMounts": [{"name": "tls", "mountPath": "/tls"}]}],
               "volumes": [{"name": "tls", "secret": {"secretName": "mongo-tls"}}]}
              """),
          ConfigMaps.NONE);

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void theFilesComeFromTheMembersSecretAndAreDeletedAtTheEnd(@TempDir Path directory)
      throws Exception {
    TestCertificate certificate = TestCertificate.of("db", "db");
    String both = certificate.pem() + certificate.keyPem();
    try (FakeApi api = new FakeApi();
        Kube kube = Kube.open(api.kubeconfig(directory))) {
      api.with(
          "GET /api/v1/namespaces/shop/secrets/mongo-tls",
          "{\"data\": {\"tls.pem\": \"%s\", \"ca.crt\": \"%s\"}}"
              .formatted(base64(both), base64(certificate.pem())));
      CertificateEntries files = CertificateEntries.of(kube, "shop", TEMPLATE);
      CertificateText cas = files.read().ca();
      Path written;

      try (MemberTlsCredentials access =
          MemberTlsCredentials.of(
              MongodAccess.OPEN, files, cas, Optional.empty(), InstantSource.system())) {
        TlsSettings tls = access.now().orElseThrow();
        written = tls.certificate().orElseThrow();

        assertThat(Files.readString(written)).isEqualTo(both);
        assertThat(tls.ca().orElseThrow()).hasContent(certificate.pem());
        assertThat(access.now()).contains(tls);
      }
      assertThat(written.getParent()).doesNotExist();
    }
  }
}
