package io.setkeeper.operations.security.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.engine.certificate.CertificateAuthority;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.CertificateView;
import io.setkeeper.operations.security.rotate.Reasons;
import io.setkeeper.operations.security.rotate.RotationReason;
import io.setkeeper.operations.security.rotate.SecretInput;
import io.setkeeper.testkit.TestCertificate;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NewCertificateTest {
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
    StepReason why = Reasons.blocking(() -> check(issued("db", HOSTS.getFirst())));

    assertThat(why.code()).isEqualTo(RotationReason.CERTIFICATE_FAULTY);
    assertThat(why.facts()).containsEntry("source", "new.pem");
    assertThat(why.facts().get("faults")).asString().contains("lacks the name " + WILDCARD);
  }

  @Test
  void anotherSubjectIsRefused() {
    assertThat(Reasons.blocking(() -> check(issued("x", WILDCARD))))
        .isEqualTo(RotationReason.OTHER_SUBJECT.with("new.pem", "CN=x", "CN=db"));
  }

  @Test
  void aFileWithoutACaIsRefused() {
    SecretInput file = new SecretInput("ca.pem", "no certificate");

    assertThat(Reasons.blocking(() -> NewCertificate.authorities(file)).code())
        .isEqualTo(RotationReason.NOT_PEM);
  }

  @Test
  void anOutsideNameCountsAsLostOnlyIfThePresentCertificateHasIt() {
    Instant now = Instant.now();
    CertificateAuthority issuer = CertificateAuthority.create(now);
    Function<String, CertificateView> named =
        name -> issuer.issue("CN=db", List.of(name), now).view(issuer.certificate());
    Stream<HostPort> horizons =
        Stream.of("a.example.org", "b.example.org", "c.example.net").map(HostPort::parse);

    assertThat(
            CertificateRotator.lostHosts(
                horizons, named.apply("*.example.org"), named.apply("a.example.org")))
        .containsExactly("b.example.org");
  }
}
