package io.setkeeper.operations.security.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.StepResult;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.operations.security.rotate.CertificateEntries;
import io.setkeeper.operations.security.rotate.Reasons;
import io.setkeeper.operations.security.rotate.RotatingMembers;
import io.setkeeper.operations.security.rotate.RotationProcedure;
import io.setkeeper.operations.security.rotate.RotationReason;
import io.setkeeper.testkit.TestCertificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class CertificateRotatorTest {
  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final OperationTarget target =
      fixture.target(FakeSet.described("db", "rs0", 1), InstantSource.system());

  private SetProcedure certificateRotation(
      RotatingMembers objects, TestCertificate next, boolean isCaOnly) throws Exception {
    CertificateEntries files = RotatingMembers.certificateEntries(fixture.kube());
    CertificateText ca = new CertificateText("ca.pem", next.pem());
    Optional<NewCertificate> certificate =
        Optional.of(
                new NewCertificate(new CertificateText("new.pem", next.pem() + next.keyPem()), ca))
            .filter(_ -> !isCaOnly);
    return new RotationProcedure<>(
        target,
        objects.template(),
        objects,
        new CertificateRotator(files, ca, certificate, objects, target.patches(), target.clock()));
  }

  private RotatingMembers withCertificate() throws Exception {
    TestCertificate former = TestCertificate.of("db", "db");
    return new RotatingMembers(
        fixture, Map.of("tls.pem", former.pem() + former.keyPem(), "ca.crt", former.pem()));
  }

  @Test
  void theMembersTrustBothCasWhileTheyGetTheNewCertificate() throws Exception {
    RotatingMembers objects = withCertificate();
    TestCertificate next = TestCertificate.of("db", "db");

    List<StepResult> results = ProcedureFixture.results(certificateRotation(objects, next, false));

    assertThat(Reasons.applied(results))
        .containsExactly(
            RotationReason.CA_ADDED,
            RotationReason.PODS_GET_FILES,
            RotationReason.CERTIFICATE_WRITTEN,
            RotationReason.PODS_GET_FILES,
            RotationReason.CA_REMOVED,
            RotationReason.PODS_GET_FILES);
    assertThat(objects.texts())
        .isEqualTo(Map.of("tls.pem", next.pem() + next.keyPem(), "ca.crt", next.pem()));
    assertThat(results.toString()).doesNotContain("-----BEGIN");
  }

  @Test
  void aCaWithoutACertificateIsOnlyAdded() throws Exception {
    List<StepResult> results =
        ProcedureFixture.results(
            certificateRotation(withCertificate(), TestCertificate.of("db", "db"), true));

    assertThat(Reasons.applied(results))
        .containsExactly(RotationReason.CA_ADDED, RotationReason.PODS_GET_FILES);
    assertThat(results.getLast())
        .isInstanceOfSatisfying(
            StepResult.Done.class,
            done ->
                assertThat(done.summary()).startsWith(RotationReason.CA_TRUSTED.with()).hasSize(2));
  }

  @Test
  void aRequestWithoutACertificateOrACaHasNoPlan() throws Exception {
    withCertificate();
    try (Operation rotation =
        CertificateOperation.rotate(target, Optional.empty(), Optional.empty(), Optional.empty())) {
      assertThat(rotation.plan().blocked())
          .contains(StepResult.Blocked.refused(RotationReason.NO_NEW_CERTIFICATE.with()));
    }
  }

  @Test
  void aSiteStopsBeforeEachStepThatTheOtherSiteIsNotReadyFor() throws Exception {
    RotatingMembers objects = withCertificate();
    objects.set.asStandby();
    TestCertificate next = TestCertificate.of("db", "db");
    assertThat(ProcedureFixture.results(certificateRotation(objects, next, false)))
        .asString()
        .containsSubsequence("CA_ON_BOTH", "CA_ADDED", "CA_NOT_TRUSTED");
    objects.unprepared = List.of();
    fixture
        .objects()
        .after(
            "PATCH /api/v1/namespaces/shop/secrets/access",
            _ -> objects.unprepared = List.of("far"));
    assertThat(ProcedureFixture.results(certificateRotation(objects, next, false)))
        .asString()
        .containsSubsequence("CERTIFICATE_WRITTEN", "CA_IN_USE");
  }
}
