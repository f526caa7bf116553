package io.setkeeper.engine.certificate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.MemberCertificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** The way to a certificate, with a fake API server whose conditions are those of cert-manager. */
class CertificateIssuanceTest {
  private static final SetNames NAMES =
      new SetNames("shop", "db", "members", "cluster.local", List.of("*.db.example.org"));
  private static final String SECRETS = "/api/v1/namespaces/shop/secrets";
  private static final String API = "/apis/cert-manager.io/v1";
  private static final String CERTIFICATES = API + "/namespaces/shop/certificates";
  private static final String VAULT = "GET " + API + "/clusterissuers/vault";
  private static final CertificateSource OWN = new CertificateSource.OwnCa();
  private static final CertificateSource NAMED =
      new CertificateSource.Issuer("ClusterIssuer", "vault");

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();

  /** Each call has a new one, like a command that was killed after each step. */
  private CertificateIssuance by(CertificateSource source) {
    return new CertificateIssuance(fixture.kube(), NAMES, source, InstantSource.system());
  }

  private ObjectNode create(CertificateSource source) {
    assertThat(by(source).step()).containsInstanceOf(StepResult.Applied.class);
    String[] request = fixture.api().requests().getLast().split(" ", 3);
    return Json.parse(request[2]);
  }

  private static String with(ObjectNode object, String type, String status, String message) {
    object
        .withArray("/status/conditions")
        .addObject()
        .put("type", type)
        .put("status", status)
        .put("message", message);
    return object.toString();
  }

  private void assertRefused(CertificateSource source, StepReason why) {
    assertThatThrownBy(by(source)::step)
        .isInstanceOfSatisfying(
            BlockedException.class, e -> assertThat(e.blocked().why()).isEqualTo(why));
  }

  @Test
  void theStoredCaIssuesACertificateThatCoversALargerSet() {
    CertificateAuthority ca = CertificateSecrets.authorityIn(create(OWN));
    byte[] text = Base64.getDecoder().decode(Json.text(create(OWN), "data", "tls-combined.pem"));

    List<String> hosts =
        List.of(
            "db-9.members.shop.svc.cluster.local",
            "db-primary.shop.svc.cluster.local",
            "localhost",
            "db-9.db.example.org");
    assertThat(
            MemberCertificate.faults(
                new CertificateText("", new String(text, UTF_8)),
                ca.certificate(),
                hosts,
                Instant.now()))
        .isEmpty();
    assertThat(by(OWN).step()).isEmpty();
  }

  @Test
  void aPlanChangesNothing() {
    fixture.api().with("GET " + API, "{}");

    assertThat(by(OWN).left()).hasSize(2);
    assertThat(by(new CertificateSource.ManagedCa()).left()).hasSize(5);
    assertThat(fixture.api().requests()).allMatch(it -> it.startsWith("GET"));
  }

  @Test
  void theWaitForCertManagerNamesTheFirstCause() {
    fixture.api().with("GET " + API, "{}").forbidding(VAULT, "no");
    ObjectNode certificate = create(NAMED);
    String get = "GET " + CERTIFICATES + "/db-tls";
    assertThat(by(NAMED).step())
        .contains(new StepResult.Waiting(IssuanceReason.NOT_SEEN.with("Certificate", "db-tls")));

    ObjectNode failed = Json.parse(with(certificate.deepCopy(), "Ready", "False", "no Secret"));
    fixture.api().with(get, with(failed, "Issuing", "False", "denied"));
    assertThat(by(NAMED).step())
        .contains(
            new StepResult.Waiting(
                IssuanceReason.NOT_READY.with("Certificate", "db-tls", "denied")));

    fixture
        .api()
        .with(VAULT, with(NAMES.object("", "ClusterIssuer", "vault"), "Ready", "False", "sealed"));
    assertThat(by(NAMED).step())
        .contains(
            new StepResult.Waiting(
                IssuanceReason.NOT_READY.with("ClusterIssuer", "vault", "sealed")));

    fixture.api().with(get, with(certificate, "Ready", "True", ""));
    assertThat(by(NAMED).step()).isEmpty();
  }

  @Test
  void anIssuerThatCantHelpIsRefusedAtOnce() {
    assertRefused(NAMED, IssuanceReason.NO_CERT_MANAGER.with());
    fixture.api().with("GET " + API, "{}");
    assertRefused(NAMED, IssuanceReason.NO_ISSUER.with("ClusterIssuer", "vault"));
    ObjectNode issuer = NAMES.object("", "ClusterIssuer", "vault");
    Json.with(issuer, "spec", "acme");
    fixture.api().with(VAULT, issuer.toString());
    assertRefused(NAMED, IssuanceReason.PUBLIC_ISSUER.with("ClusterIssuer", "vault"));
  }

  @Test
  void aSecretOfSomebodyElseIsNeitherUsedAsTheCaNorOverwritten() {
    fixture.api().with("GET " + API, "{}").with("GET " + SECRETS + "/db-ca", "{}");

    assertRefused(OWN, IssuanceReason.CA_NAME_TAKEN.with("db-ca"));
    assertRefused(new CertificateSource.ManagedCa(), IssuanceReason.SECRET_TAKEN.with("db-ca"));
  }

  @Test
  void aSecondCallWithAnotherSourceIsRefused() {
    fixture.api().with("GET " + API, "{}").with(VAULT, "{}");
    create(NAMED);

    assertRefused(OWN, IssuanceReason.CERTIFICATE_EXISTS.with("db-tls"));
    assertRefused(
        new CertificateSource.ManagedCa(),
        IssuanceReason.OTHER_ISSUER.with("db-tls", "ClusterIssuer vault"));
  }
}
