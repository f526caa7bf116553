package io.setkeeper.remote.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.remote.Environment;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SidecarSecretsTest {
  private static final String SECRET = "GET /api/v1/namespaces/shop/secrets/all";
  private static final String ANY_CLIENT = "--tlsAllowConnectionsWithoutCertificates";
  private static final String SET =
      """
      {"metadata": {"name": "db", "namespace": "shop"}, "spec": {"serviceName": "db", "template": {"spec": {
        "volumes": [{"name": "all", "secret": {"secretName": "all"}}],
        "containers": [
          {"name": "mongo", "image": "mongo:8.0", "volumeMounts": [{"name": "all", "mountPath": "/s"}],
           "command": ["mongod", "--replSet=rs0", "--keyFile=/s/key", "--tlsMode=requireTLS",
                       "--tlsCAFile=/s/ca", "--tlsCertificateKeyFile=/s/pem", "OPTION"]},
          {"name": "setkeeper", "image": "setkeeper/keeper:1", "envFrom": [{"secretRef": {"name": "all"}}]}]}}}}
      """;

  @AutoClose private final FakeApi api;
  @AutoClose private final Kube kube;

  SidecarSecretsTest(@TempDir Path directory) throws IOException {
    api =
        new FakeApi()
            .with(
                SECRET,
                """
                {"stringData": {"MONGODB_USERNAME": "keeper", "MONGODB_PASSWORD": "its", "key": "abcdefgh", "ca": "BEGIN CERTIFICATE", "pem": "PEM"}}
                """);
    kube = Kube.open(api.kubeconfig(directory));
  }

  private MongodAccess complete(String option, MongodAccess given) {
    String set = SET.replace("OPTION", option);
    api.with("GET /apis/apps/v1/namespaces/shop/statefulsets/db", set);
    return new SidecarSecrets(kube).complete(MongoSet.of(Json.parse(set)).orElseThrow(), given);
  }

  @Test
  void theFilesAreDeletedWhenTheClientIsClosed() {
    MongodAccess access = complete("--quiet", MongodAccess.OPEN);
    assertThat(access.keyFile().orElseThrow()).hasContent("abcdefgh");

    kube.close();

    assertThat(access.keyFile().orElseThrow().getParent()).doesNotExist();
    assertThat(access.tls().flatMap(TlsSettings::certificate).orElseThrow()).doesNotExist();
  }

  @Test
  void aCallerWithoutVariablesGetsCredentialsAndCaInPrivateFiles() throws IOException {
    MongodAccess access = complete(ANY_CLIENT, MongodAccess.OPEN);

    assertThat(access.credentials()).contains(Credentials.of("keeper", "its"));
    assertThat(access.tls().flatMap(TlsSettings::ca).orElseThrow()).hasContent("BEGIN CERTIFICATE");
    assertThat(access.tls().flatMap(TlsSettings::certificate)).isEmpty();
    assertThat(Files.getPosixFilePermissions(access.keyFile().orElseThrow().getParent()))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void theMembersCertificateIsTakenIfClientsNeedOneUnlessItAuthenticates() {
    assertThat(
            complete("--quiet", MongodAccess.OPEN)
                .tls()
                .flatMap(TlsSettings::certificate)
                .orElseThrow())
        .hasContent("PEM");
    assertThat(complete("--clusterAuthMode=x509", MongodAccess.OPEN).tls()).isEmpty();
  }

  @Test
  void aClientThatNeverLogsInGetsOnlyTls() {
    String text = SET.replace("OPTION", ANY_CLIENT);
    api.with("GET /apis/apps/v1/namespaces/shop/statefulsets/db", text);
    MongoSet set = MongoSet.of(Json.parse(text)).orElseThrow().withoutAuth();
    MongodAccess access = new SidecarSecrets(kube).complete(set, MongodAccess.OPEN);

    assertThat(access.tls()).isPresent();
    assertThat(access.credentials()).isEmpty();
    assertThat(access.keyFile()).isEmpty();
  }

  @Test
  void withVariablesForEverythingNothingIsRead() {
    MongodAccess own =
        Access.of(
            new Environment(
                Map.of(
                    "MONGODB_USERNAME",
                    "ann",
                    "MONGODB_PASSWORD",
                    "hers",
                    "MONGO_SSL_ENABLED",
                    "true")));

    assertThat(complete(ANY_CLIENT, own)).isEqualTo(own);
    assertThat(api.requests()).isEmpty();
  }

  @Test
  void aCallerWhoMayNotReadTheSecretContinuesWithoutIt() {
    api.forbidding(SECRET, "ann cannot get secrets");

    assertThat(complete(ANY_CLIENT, MongodAccess.OPEN)).isEqualTo(MongodAccess.OPEN);
  }
}
