package io.setkeeper.operations.security.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.certificate.CertificateAuthority;
import io.setkeeper.engine.certificate.CertificateSecrets;
import io.setkeeper.engine.certificate.SetNames;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.MemberCertificate;
import io.setkeeper.observe.CertificateCheck;
import io.setkeeper.operations.security.rotate.CertificateEntries;
import io.setkeeper.operations.security.rotate.ObservedSecret;
import io.setkeeper.operations.security.rotate.RotatingMembers;
import io.setkeeper.operations.security.rotate.RotationProcedure;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.status.problem.RemedyCommands;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Renewals of a certificate that Setkeeper has made, in a set that follows each change at once. */
class RenewalTest {
  private static final String CA = "/api/v1/namespaces/shop/secrets/db-ca";
  private static final SetNames NAMES =
      new SetNames("shop", "db", "db", "cluster.local", List.of("*.db.example.org"));

  private final Instant now = Instant.now();
  private final CertificateText clientsCa = CertificateAuthority.create(now).certificate();
  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final OperationTarget target =
      fixture.target(FakeSet.described("db", "rs0", 1), InstantSource.fixed(now));
  private final CertificateEntries files = RotatingMembers.certificateEntries(fixture.kube());

  /** A set whose CA and certificate are this many days old. */
  private RotatingMembers aged(int caDays, int certificateDays) {
    CertificateAuthority ca = CertificateAuthority.create(now.minus(Duration.ofDays(caDays)));
    CertificateText certificate =
        ca.issue(
            "CN=db,O=shop",
            List.of("old.example.org", "192.0.2.1"),
            now.minus(Duration.ofDays(certificateDays)));
    Map<String, String> texts = new HashMap<>(CertificateSecrets.apart(certificate));
    texts.put("tls.pem", certificate.text());
    texts.put("ca.crt", ca.certificate().with(clientsCa).text());
    RotatingMembers objects = new RotatingMembers(fixture, texts);
    objects.annotateSecret(Annotations.CA_SECRET, "db-ca");
    fixture.objects().put(CA, CertificateSecrets.ofCa(NAMES, ca));
    return objects;
  }

  private CaSecret stored() {
    return CaSecret.of(files.read().certificateSecret(), NAMES);
  }

  private SetProcedure call(RotatingMembers objects, boolean newCa) {
    Renewal renewal =
        Renewal.of(files.read(), stored(), newCa, CertificateAuthority.CERTIFICATE_LIFE, now);
    RotationProcedure<?, ?> rotation =
        new RotationProcedure<>(
            target,
            objects.template(),
            objects,
            new CertificateRotator(
                files,
                renewal.trusted(),
                renewal.certificate(),
                objects,
                target.patches(),
                target.clock()));
    return new RenewalProcedure(
        renewal, stored(), files, rotation, new RemedyCommands(target.runtime(), "shop"));
  }

  private void run(RotatingMembers objects) {
    assertThat(ProcedureFixture.results(call(objects, false)))
        .last()
        .isInstanceOf(StepResult.Done.class);
  }

  /** Each call is killed after one change. */
  private void runInPieces(RotatingMembers objects, boolean newCa) {
    Stream<StepResult> results =
        Stream.generate(() -> {
          try (Operation operation = new Operation(() -> call(objects, newCa))) {
            assertThat(operation.step()).isInstanceOf(StepResult.Begun.class);
            return operation.step();
          }
        });
    assertThat(results.limit(10).anyMatch(StepResult.Done.class::isInstance)).isTrue();
  }

  private void assertUsable() {
    CertificateEntries.Read read = files.read();
    assertThat(
            MemberCertificate.faults(
                read.certificate(),
                read.ca(),
                List.of("old.example.org", "db-4.db.example.org"),
                now))
        .isEmpty();
    assertThat(read.ca().certificates())
        .containsExactlyInAnyOrderElementsOf(
            clientsCa.with(stored().authority().certificate()).certificates());
    assertThat(stored().former()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 700})
  void aRenewalAddsOutsideNamesAndTheSidecarsLoadIt(int days) {
    RotatingMembers objects = aged(days, days);
    CertificateEntries.Read before = files.read();

    run(objects);

    CertificateText renewed = files.read().certificate();
    assertUsable();
    assertThat(
            CertificateCheck.of(
                before.certificate().view(before.ca()),
                Optional.of(renewed.view(before.ca())),
                now))
        .isInstanceOf(CertificateCheck.Renewed.class);
    assertThat(objects.texts()).containsAllEntriesOf(CertificateSecrets.apart(renewed));
  }

  @ParameterizedTest
  @CsvSource({"3000, false", "10, true"})
  void anotherCaPausesForTheClientsHoweverOftenTheCommandIsKilled(int days, boolean newCa) {
    RotatingMembers objects = aged(days, 10);
    CertificateEntries.Read before = files.read();

    runInPieces(objects, newCa);
    // A retry with --new-ca is no second call.
    runInPieces(objects, true);
    assertThat(files.read().certificate()).isEqualTo(before.certificate());
    assertThat(files.read().ca().certificates()).hasSize(3);

    runInPieces(objects, false);
    assertUsable();
    assertThat(objects.history()).filteredOn("pods"::equals).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource({"3000, true", "3700, false"})
  void anExpiredCertificateIsReplacedAlthoughTheSetIsDown(int days, boolean keepsCa) {
    RotatingMembers objects = aged(days, 731);
    CertificateAuthority before = stored().authority();
    objects.fallIll();

    run(objects);

    assertUsable();
    assertThat(before.hasIssued(files.read().certificate())).isEqualTo(keepsCa);
    assertThat(files.read().certificate().view(clientsCa).until())
        .isBeforeOrEqualTo(stored().authority().until());
  }

  @Test
  void neitherAPlanNorASetThatIsNotHealthyGetsANewCa() {
    RotatingMembers objects = aged(3000, 10);
    assertThat(new Operation(() -> call(objects, false)).plan().steps()).hasSize(3);
    objects.fallIll();

    assertThat(ProcedureFixture.results(call(objects, false)))
        .last()
        .isInstanceOf(StepResult.Blocked.class);
    assertThat(fixture.api().requests()).allMatch(it -> it.startsWith("GET"));
  }

  @Test
  void aCertificateThatTheCaCantRenewIsRefusedWithTheCause() {
    RotatingMembers objects = aged(10, 10);
    fixture.objects().put(CA, CertificateSecrets.ofCa(NAMES, CertificateAuthority.create(now)));
    assertRefused(objects, RenewalReason.OTHER_CA.with("access", "db-ca"));
    objects.annotateSecret(Annotations.CA_SECRET, "gone");
    assertRefused(objects, RenewalReason.NO_CA.with("gone"));
    objects.annotateSecret("cert-manager.io/certificate-name", "db");
    assertRefused(objects, RenewalReason.BY_CERT_MANAGER.with("access", "db"));
  }

  @Test
  void aSecretThatWasOverwrittenIsRepairedAlthoughTheSetIsNotHealthy() {
    RotatingMembers objects = aged(10, 10);
    objects.fallIll();
    fixture
        .objects()
        .put(
            "/api/v1/namespaces/shop/secrets/db-tls",
            CertificateSecrets.ofMembers(NAMES, CertificateAuthority.create(now), now));
    CertificateAuthority ca = stored().authority();
    ObservedSecret damaged = ObservedSecret.read(target.kube(), "shop", "db-tls");
    assertThat(TlsSecretRepair.isIntact(damaged, ca)).isFalse();
    SetProcedure repair =
        new TlsSecretRepair(
            target,
            objects.read(),
            NAMES,
            Optional.of(damaged),
            CertificateSecrets.ofMembers(NAMES, ca, now));

    assertThat(ProcedureFixture.results(repair)).last().isInstanceOf(StepResult.Done.class);

    assertThat(TlsSecretRepair.isIntact(ObservedSecret.read(target.kube(), "shop", "db-tls"), ca))
        .isTrue();
    assertThat(ProcedureFixture.results(repair))
        .as("the Secret has changed since it was read")
        .last()
        .isInstanceOf(StepResult.Blocked.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {CertificateSecrets.COMBINED, CertificateSecrets.TRUSTED})
  void withoutARunningMemberAGarbledSecretIsRepairedUnlessItIsAnotherCas(String garbled) {
    CertificateAuthority ca = CertificateAuthority.create(now);
    ObjectNode object = CertificateSecrets.ofMembers(NAMES, ca, now);
    Json.with(object, "data").put(garbled, "AAAA");
    Ref ref = Ref.to(Kind.SECRET, "shop", "db-tls");
    Optional<ObservedSecret> secret = Optional.of(new ObservedSecret(target.kube(), ref, object));

    ObjectNode repaired = TlsSecretRepair.withoutMembers(NAMES, secret, ca, now).orElseThrow();

    assertThat(TlsSecretRepair.isIntact(new ObservedSecret(target.kube(), ref, repaired), ca))
        .isTrue();
    assertThat(TlsSecretRepair.withoutMembers(NAMES, secret, CertificateAuthority.create(now), now))
        .isEmpty();
  }

  private void assertRefused(RotatingMembers objects, StepReason why) {
    assertThatThrownBy(() -> call(objects, false))
        .isInstanceOfSatisfying(
            BlockedException.class, e -> assertThat(e.blocked().why()).isEqualTo(why));
  }
}
