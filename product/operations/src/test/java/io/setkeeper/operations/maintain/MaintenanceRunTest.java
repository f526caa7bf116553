package io.setkeeper.operations.maintain;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.certificate.CertificateAuthority;
import io.setkeeper.engine.certificate.CertificateSecrets;
import io.setkeeper.engine.certificate.SetNames;
import io.setkeeper.kubernetes.history.HistoryAnnotation;
import io.setkeeper.manifests.backup.KeptStatefulSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.operations.security.certificate.SelfIssuedCertificate;
import io.setkeeper.operations.storage.resize.Scaling;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.testkit.FakeApi;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Runs on a set whose pods are all down, with a fake API server. */
class MaintenanceRunTest {
  private static final SetNames NAMES =
      new SetNames("shop", "db", "db", "cluster.local", List.of());

  private final ObjectNode statefulSet =
      Json.parse(
          """
          {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db", "namespace": "shop"},
           "spec": {"replicas": 1, "serviceName": "db", "selector": {"matchLabels": {"app": "db"}},
            "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": {"resources": {"requests": {"storage": "10Gi"}}}}],
            "template": {"spec": {"volumes": [{"name": "tls", "secret": {"secretName": "db-tls"}}], "containers": [
              {"name": "mongo", "image": "mongo",
               "command": ["mongod", "--replSet=rs0", "--tlsMode=requireTLS",
                           "--tlsCertificateKeyFile=/tls/tls-combined.pem", "--tlsCAFile=/tls/ca.crt"],
               "volumeMounts": [{"name": "tls", "mountPath": "/tls"}, {"name": "data", "mountPath": "/data/db"}]}]}}}}
          """);
  private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final FakeApi api = fixture.api();
  private final MongoSet set = MongoSet.of(statefulSet).orElseThrow();
  private final List<String> lines = new ArrayList<>();
  @AutoClose private final KubeSession session = KubeSession.open(fixture.context(), "shop");
  private final Kube kube = session.kube();

  MaintenanceRunTest() {
    kube.create(set.ref(), statefulSet);
  }

  @Test
  void anExpiredCertificateIsRenewedOnceAndTheRunIsRecorded() {
    issue(800, 800);
    annotate(set.ref(), MaintenanceAnnotations.CERTIFICATE_LIFETIME, "12m");

    assertThat(run(false)).isEmpty();
    assertThat(run(false)).isEmpty();

    assertThat(expiry()).isEqualTo(now.plus(Duration.ofMinutes(12)));
    assertThat(lines).endsWith("Nothing is due");
    assertThat(events()).containsExactly("CertificateRenewed");
    assertThat(MaintenanceAnnotations.lastRun(live())).contains(now);
    assertThat(
            HistoryAnnotation.read(
                Meta.annotation(kube.list(Kind.LEASE, "shop").getFirst(), Annotations.HISTORY)))
        .asString()
        .contains("Certificate renewed");
  }

  @Test
  void aDryRunSaysWhatIsDueAndOnlyReads() {
    issue(500, 500);
    api.requests().clear();

    assertThat(run(true)).isEmpty();

    assertThat(lines.getFirst()).startsWith("Renew the certificate");
    assertThat(api.requests()).allMatch(it -> it.startsWith("GET"));
  }

  @Test
  void aCaInItsLastYearIsKeptAndAnnounced() {
    issue(3_350, 500);

    assertThat(run(false)).isEmpty();

    assertThat(expiry()).isEqualTo(now.plus(Duration.ofDays(300)));
    assertThat(events())
        .containsExactlyInAnyOrder("CertificateRenewed", "MaintenanceNeedsAttention");
  }

  @Test
  void aCertificateOfCertManagerIsLeftAlone() {
    issue(800, 800);
    annotate(secret("db-tls"), "cert-manager.io/certificate-name", "db");

    assertThat(run(false)).isEmpty();
    assertThat(events()).isEmpty();
  }

  @Test
  void aSecretThatGitWouldOverwriteFailsTheRun() {
    issue(500, 500);
    annotate(secret("db-tls"), "kustomize.toolkit.fluxcd.io/name", "shop");

    assertThat(run(false)).singleElement().asString().contains("Flux");
    assertThat(events()).containsExactly("MaintenanceFailed");
  }

  @Test
  void anInvalidAnnotationFailsTheRunUntilItIsCorrectedButStopsNoRenewal() {
    issue(500, 500);
    annotate(set.ref(), MaintenanceAnnotations.MAX_STORAGE, "500GB");

    assertThat(run(false)).singleElement().matches(MaintenanceRun.Failure::isMistake);
    assertThat(MaintenanceAnnotations.failure(live()).orElseThrow())
        .contains("500GB is not a size");
    assertThat(events()).contains("CertificateRenewed");

    annotate(set.ref(), MaintenanceAnnotations.MAX_STORAGE, "500Gi");
    assertThat(run(false)).isEmpty();
    assertThat(MaintenanceAnnotations.failure(live())).isEmpty();
  }

  @Test
  void anInvalidMaximumIsNotAlsoCalledAbsent() {
    issue(0, 0);
    assertThat(run(true)).isEmpty();
    assertThat(lines).anyMatch(it -> it.contains("has no annotation"));

    lines.clear();
    annotate(set.ref(), MaintenanceAnnotations.MAX_STORAGE, "500GB");
    assertThat(run(true)).singleElement().asString().contains("500GB is not a size");
    assertThat(lines).noneMatch(it -> it.contains("has no annotation"));
  }

  @Test
  void backupsAndNewMembersGetTheExpandedSizeWhileTheTemplateKeepsItsOwn() {
    issue(0, 0);
    annotate(set.ref(), MaintenanceAnnotations.MAX_STORAGE, "500Gi");
    kube.create(
        Ref.to(Kind.PERSISTENT_VOLUME_CLAIM, "shop", "data-db-0"),
        Json.parse(
            """
            {"metadata": {"name": "data-db-0"}, "spec": {"resources": {"requests": {"storage": "35Gi"}}},
             "status": {"capacity": {"storage": "35Gi"}}}
            """));
    api.with("GET " + ProcedureFixture.SET + "/scale", "{}")
        .with("PUT " + ProcedureFixture.SET + "/scale", "{}");

    assertThat(run(false)).isEmpty();
    Scaling.of(kube, set.ref(), 3).apply();

    assertThat(live().path("spec")).isEqualTo(statefulSet.path("spec"));
    assertThat(KeptStatefulSet.of(live()).orElseThrow().toString())
        .contains("data=35Gi", "10Gi")
        .doesNotContain(MaintenanceAnnotations.LAST_RUN);
    assertThat(kube.list(Kind.PERSISTENT_VOLUME_CLAIM, "shop"))
        .extracting(it -> it.at("/spec/resources/requests/storage").asString())
        .containsExactly("35Gi", "35Gi", "35Gi");
  }

  /** Creates the Secrets of a CA and a certificate that are this many days old. */
  private void issue(int caDays, int days) {
    CertificateAuthority ca = CertificateAuthority.create(now.minus(Duration.ofDays(caDays)));
    kube.create(secret("db-ca"), CertificateSecrets.ofCa(NAMES, ca));
    kube.create(
        secret("db-tls"),
        CertificateSecrets.ofMembers(NAMES, ca, now.minus(Duration.ofDays(days))));
  }

  private List<MaintenanceRun.Failure> run(boolean isDryRun) {
    try (MaintenanceRun run =
        new MaintenanceRun(
            new MongoDeployment.ReplicaSet(kube, session.runtime(), set),
            () -> MongodAccess.OPEN,
            () -> now,
            isDryRun,
            lines::add)) {
      assertThat(Stream.generate(run::pass).limit(3).anyMatch(Optional::isEmpty))
          .as("the run ends")
          .isTrue();
      return run.finish();
    }
  }

  private Instant expiry() {
    return SelfIssuedCertificate.read(
            new OperationTarget(kube, session.runtime(), set, () -> MongodAccess.OPEN, () -> now))
        .orElseThrow()
        .view()
        .until();
  }

  private List<String> events() {
    return kube.list(Kind.EVENT, "shop").stream().map(it -> Json.text(it, "reason")).toList();
  }

  private ObjectNode live() {
    return kube.find(set.ref()).orElseThrow();
  }

  private void annotate(Ref ref, String key, String value) {
    ObjectNode patch = Json.object();
    Json.with(patch, "metadata", "annotations").put(key, value);
    kube.patch(ref, patch);
  }

  private static Ref secret(String name) {
    return Ref.to(Kind.SECRET, "shop", name);
  }
}
