package io.setkeeper.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.CertificateState.Trust;
import io.setkeeper.testkit.Property;
import org.junit.jupiter.api.Test;

class CertificateRotationTest {
  @Test
  void aRenewedCertificateIsLoadedWithoutARestart() {
    assertThat(CertificateRotation.steps(new CertificateState(Trust.NEW, true, false, false, true)))
        .containsExactly(CertificateStep.WRITE_CERTIFICATE, CertificateStep.LOAD);
    assertThat(CertificateRotation.steps(new CertificateState(Trust.NEW, true, true, false, true)))
        .containsExactly(CertificateStep.LOAD);
  }

  @Test
  void whereNobodyLoadsItThePodsAreReplaced() {
    assertThat(
            CertificateRotation.steps(new CertificateState(Trust.NEW, true, false, false, false)))
        .containsExactly(CertificateStep.WRITE_CERTIFICATE, CertificateStep.REPLACE_PODS);
  }

  @Test
  void aNewCaTakesThreeReplacements() {
    assertThat(
            CertificateRotation.steps(
                new CertificateState(Trust.FORMER, true, false, false, false)))
        .containsExactly(
            CertificateStep.ADD_CA,
            CertificateStep.REPLACE_PODS,
            CertificateStep.WRITE_CERTIFICATE,
            CertificateStep.REPLACE_PODS,
            CertificateStep.REMOVE_FORMER_CA,
            CertificateStep.REPLACE_PODS);
  }

  /** Pods are replaced in any order, and some restart by themselves between two steps. */
  @Test
  void atEveryMomentAnyTwoMembersTrustEachOther() {
    Property.sample(
        1_000,
        any -> {
          CertifiedSet set = new CertifiedSet(any.random(), 3);
          set.rotate();
          assertThat(set.members())
              .allMatch(new CertifiedSet.Files(CertifiedSet.NEW, Trust.NEW)::equals);
        });
  }
}
