package io.setkeeper.operations.rotate;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.mongodb.CertificateText;
import io.setkeeper.testkit.TestCertificate;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class CertificateRulesTest {
  private static final String WILDCARD = "*.db.shop.svc.cluster.local";
  private static final List<String> HOSTS =
      List.of("db-0.db.shop.svc.cluster.local", "db-1.db.shop.svc.cluster.local");

  /** A new certificate that is its own authority. */
  private static NewCertificate issued(String subject, String host)
      throws GeneralSecurityException {
    TestCertificate certificate = TestCertificate.of(subject, host);
    return new NewCertificate(
        new CertificateText("new.pem", certificate.pem() + certificate.keyPem()),
        new CertificateText("ca.pem", certificate.pem()));
  }

  private static void check(NewCertificate next) throws GeneralSecurityException {
    next.check(issued("db", WILDCARD).view(), HOSTS, Instant.now());
  }

  @Test
  void aCertificateForAllMembersIsAccepted() {
    assertThatCode(() -> check(issued("db", WILDCARD))).doesNotThrowAnyException();
  }

  @Test
  void whatKeepsAMemberFromUsingItIsNamed() {
    assertThatThrownBy(() -> check(issued("db", HOSTS.getFirst())))
        .hasMessageContaining("can't use the certificate in new.pem")
        .hasMessageContaining("lacks the name " + WILDCARD);
  }

  @Test
  void anotherSubjectIsRefused() {
    assertThatThrownBy(() -> check(issued("x", WILDCARD)))
        .hasMessageContaining("'CN=x' instead of 'CN=db'");
  }
}
