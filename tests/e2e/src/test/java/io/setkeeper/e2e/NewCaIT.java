package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.setkeeper.fixture.Containers;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The reference set with an external issuer, as a user that no image knows. The test writes the
 * Secret as cert-manager does, and assigns the user as OpenShift does.
 */
@Tag("cluster")
@Tag("long")
@Needs({Need.PYMONGO, Need.RESTIC, Need.S3})
@ClusterNeeds({ClusterNeeds.Thing.BACKUPS, ClusterNeeds.Thing.POD_SECURITY})
class NewCaIT {
  private static final String ASSIGNED_USER =
      "runAsUser: 1000680000\nrunAsGroup: 0\nfsGroup: 1000680000";

  private final Target target = Target.fromProperties();
  private final ReferenceSet shop = ReferenceSet.of(TestSet.in(target, "trust", "shop"));
  private final TestSet set = shop.members();
  private final Application application = new Application(set);

  // A renewed CA has the same subject, and a new key.
  private final Authority oldCa = Authority.named("company");
  private final Authority newCa = Authority.named("company");

  @Test
  void aNewCaFailsNoWriteAlthoughPodsRestartAtEveryStep(@TempDir Path directory)
      throws IOException {
    try (Bucket bucket = new Bucket(target.node().orElseThrow(), directory);
        TestSet _ = set) {
      Terminal terminal = Terminal.open(set, directory);
      install(terminal, bucket);
      new ApplicationPod(set).loadImage(directory);
      var _ = application.start();
      shop.awaitArchive(Instant.now());
      awaitCas("shop-tls-active", oldCa.pem());
      String untouched = set.pod("shop-0").getMetadata().getUid();

      String certificate = issue(newCa);
      restart("shop-2", terminal);
      awaitCas("shop-app-connection", oldCa.pem() + newCa.pem());
      application.restart();
      terminal.type("kubectl apply -f shop");
      String status = terminal.type("setkeeper status -n shop");
      assertThat(status).contains("switch to a new CA at");
      terminal.type(Printed.command(status, "kubectl annotate", "tls.setkeeper.io/switch-at"));

      TestSet.patiently("the new certificate")
          .until(() -> shop.secret("shop-tls-active", "tls-combined.pem").equals(certificate));
      // The new pod has the new certificate before the other kubelets deliver it.
      restart("shop-2", terminal);
      awaitCas("shop-app-connection", newCa.pem());
      application.restart();
      restart("shop-1", terminal);

      shop.awaitArchive(Instant.now());
      assertThat(application.missingIn(shop.database("shop"))).as("lost writes").isEmpty();
      assertThat(terminal.type("setkeeper status -n shop")).doesNotContain("new CA");
      assertThat(set.pod("shop-0").getMetadata().getUid()).isEqualTo(untouched);
      assertThat(set.pods().stream().flatMap(Containers::statuses))
          .allMatch(it -> it.getRestartCount() == 0);
    }
  }

  private void install(Terminal terminal, Bucket bucket) throws IOException {
    terminal.type(
        "setkeeper create shop -n shop --openshift --cluster-issuer company --cpu 20m --mongod-env GLIBC_TUNABLES=glibc.pthread.rseq=1 --sidecar-image %s --mongodb-image %s --backup %s"
            .formatted(target.keeperImage(), target.mongodImage(), bucket.addressInCluster()));
    Path files = terminal.shell().directory().resolve("shop");
    bucket.addKeysTo(files.resolve("private/secrets.yaml"));
    Files.delete(files.resolve("certificates.yaml"));
    String manifest = Files.readString(files.resolve("statefulset.yaml"));
    assertThat(manifest).doesNotContain("runAsUser", "fsGroup:");
    Files.writeString(
        files.resolve("statefulset.yaml"),
        manifest.replaceFirst("(?m)^ +fsGroupChangePolicy", ASSIGNED_USER.indent(8) + "$0"));
    var _ = issue(oldCa);
    terminal.type(
        """
        kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted
        kubectl create -f shop/private/secrets.yaml
        kubectl apply -f shop
        """);
    awaitHealthy(terminal);
    assertThat(set.pod("shop-0").getSpec().getSecurityContext().getRunAsUser())
        .isEqualTo(1000680000L);
  }

  /** Replaces the certificate and the CA in one write, and returns the certificate. */
  private String issue(Authority ca) {
    String certificate =
        ca.memberPem("*.shop.%s.svc.cluster.local".formatted(set.namespace()), "localhost");
    set.apply(
        new SecretBuilder()
            .withNewMetadata()
            .withName("shop-tls")
            .addToAnnotations("cert-manager.io/certificate-name", "shop-tls")
            .addToAnnotations("cert-manager.io/issuer-kind", "ClusterIssuer")
            .addToAnnotations("cert-manager.io/issuer-name", "company")
            .endMetadata()
            .addToStringData("tls-combined.pem", certificate)
            .addToStringData("ca.crt", ca.pem())
            .build());
    return certificate;
  }

  private void awaitCas(String secret, String cas) {
    TestSet.patiently("the CAs in " + secret)
        .until(() -> shop.secret(secret, "ca.crt"), cas::equals);
  }

  private void restart(String pod, Terminal terminal) {
    String uid = set.pod(pod).getMetadata().getUid();
    set.delete(pod);
    set.awaitSuccessor(pod, uid);
    awaitHealthy(terminal);
    application.awaitWrites();
  }

  private void awaitHealthy(Terminal terminal) {
    shop.awaitRollouts();
    terminal.type("setkeeper status -n shop --wait --timeout 10m");
  }
}
