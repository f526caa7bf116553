package io.setkeeper.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The life of a release with the chart's values for production. */
@Tag("long")
@Tag("cluster")
@Needs({Need.HELM_3, Need.HELM_4})
@ClusterNeeds(ClusterNeeds.Thing.MONGOD)
class HelmSecretsIT {

  @ParameterizedTest
  @EnumSource(names = {"HELM_3", "HELM_4"})
  @Execution(ExecutionMode.CONCURRENT)
  void rotatedSecretsSurviveAnUpgradeARollbackAndAnUninstall(Need program) throws IOException {
    Target target = Target.fromProperties();
    String[] values = {
      "--values=" + target.checkout().resolve("deploy/chart/values-production.yaml"),
      "--set=replicas=2,storage.size=1Gi,storage.className=" + target.storageClass(),
      "--set=mongod.resources.requests.cpu=50m,mongod.resources.requests.memory=256Mi",
      "--set=mongod.args={--setParameter=shutdownTimeoutMillisForSignaledShutdown=0}",
      "--set=mongod.image=%s,keeper.image=%s".formatted(target.mongodImage(), target.keeperImage())
    };
    try (TestSet set = TestSet.in(target, program.program().getFileName() + "-secrets", "mongo")) {
      HelmRelease release = new HelmRelease(set, program);
      Cli setkeeper = set.cli();
      release.chart("install", values).succeeded();
      awaitApplication(set, "readWrite");
      Status.pollUntilHealthy(setkeeper);
      List<String> first = keys(set);

      setkeeper.ok("rotate", "password", "--user", "app");
      // The next rotation replaces the pods, which loads the certificate sooner than the kubelet.
      setkeeper.killAt("Wrote the new certificate", "rotate", "certificates");
      setkeeper.ok("rotate", "password");
      List<String> rotated = keys(set);
      assertThat(rotated).doesNotContainAnyElementsOf(first);

      release.kubectl("delete secret mongo-app");
      release
          .upgrade("users.app.roles={dbOwner},users.audit.database=app,users.audit.roles={read}")
          .succeeded();
      awaitApplication(set, "dbOwner");
      release.helm().ok("rollback", "mongo", "1");
      release.helm().ok("uninstall", "mongo");
      TestSet.patiently("no pods").until(() -> set.pods().isEmpty());
      release.chart("install", values).succeeded();

      awaitApplication(set, "readWrite");
      assertThat(keys(set)).isEqualTo(rotated);
    }
  }

  private static List<String> keys(TestSet set) {
    return List.of(
        set.secret("mongo-auth", "password"),
        set.secret("mongo-tls", "tls.key"),
        set.secret("mongo-app", "username"),
        set.secret("mongo-app", "password"));
  }

  private static void awaitApplication(TestSet set, String role) {
    set.awaitReady(2);
    TestSet.patiently("an application with the role " + role)
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(logIn(set).toJson()).contains(role));
  }

  /** Logs in over TLS, with nothing but the connection Secret. */
  private static Document logIn(TestSet set) throws Exception {
    UnaryOperator<String> binding = key -> set.secret("mongo-app-connection", key);
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry(
        "ca",
        CertificateFactory.getInstance("X.509")
            .generateCertificate(
                new ByteArrayInputStream(binding.apply("ca.crt").getBytes(UTF_8))));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    try (LocalPortForward forward =
            set.client().pods().resource(set.pod("mongo-0")).portForward(27017);
        MongoClient client =
            MongoClients.create(
                MongoClientSettings.builder()
                    .applyConnectionString(
                        new ConnectionString(
                            "mongodb://%s:%s@localhost:%d/app"
                                .formatted(
                                    binding.apply("username"),
                                    binding.apply("password"),
                                    forward.getLocalPort())))
                    .applyToSslSettings(it -> it.enabled(true).context(tls))
                    .build())) {
      return client.getDatabase("app").runCommand(new Document("connectionStatus", 1));
    }
  }
}
