package io.setkeeper.mongodb.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.TestCertificate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of a certificate for the members mongo-0 and mongo-1, before any of them has it. */
class MemberCertificateTest {
  private static final String ALL = "*.mongo.shop.svc.cluster.local";
  private static final List<String> MEMBERS =
      List.of("mongo-0.mongo.shop.svc.cluster.local", "mongo-1.mongo.shop.svc.cluster.local");
  private static final Authority OURS = Authority.named("our-ca");
  private static final Authority THEIRS = Authority.named("their-ca");

  @TempDir Path directory;

  private List<String> faults(TestCertificate certificate) {
    return faults(certificate.write(directory.resolve("tls.pem")));
  }

  private List<String> faults(Path certificate) {
    return MemberCertificate.faults(
        text(certificate), text(OURS.ca(directory)), MEMBERS, Instant.now());
  }

  private static CertificateText text(Path file) {
    try {
      return new CertificateText(file.toString(), Files.readString(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aCertificateForAllMembersHasNoFault() {
    assertThat(faults(OURS.issue("mongo", ALL))).isEmpty();
  }

  @Test
  void aMemberThatItDoesNotNameIsAFault() {
    assertThat(faults(OURS.issue("mongo", MEMBERS.getFirst())))
        .singleElement()
        .asString()
        .contains("lacks the name " + ALL);
  }

  @Test
  void aStarStandsForOnePartOfAName() {
    assertThat(faults(OURS.issue("mongo", "*.shop.svc.cluster.local"))).hasSize(1);
  }

  @Test
  void anotherAuthorityIsAFault() {
    assertThat(faults(THEIRS.issue("mongo", ALL)))
        .containsExactly("no root CA in the CA's file has signed the certificate");
  }

  @Test
  void theKeyOfAnotherCertificateIsAFault() {
    TestCertificate one = OURS.issue("mongo", ALL);
    TestCertificate other = OURS.issue("mongo", ALL);

    assertThat(faults(new TestCertificate(one.certificate(), other.key())))
        .singleElement()
        .asString()
        .contains("the key belongs to another certificate");
  }

  @Test
  void anExpiredCertificateHasNoOtherFault() {
    Instant expiry = Instant.now().minus(1, ChronoUnit.MINUTES);

    assertThat(faults(OURS.issue("mongo", ALL, expiry)))
        .singleElement()
        .asString()
        .contains("expired on");
  }

  @Test
  void aMemberIsAClientToo() {
    assertThat(faults(OURS.issue("mongo", ALL, KeyPurposeId.id_kp_serverAuth)))
        .singleElement()
        .asString()
        .contains("clientAuth");
  }

  @Test
  void anyExtendedKeyUsageIsNotEnough() {
    assertThat(faults(OURS.issue("mongo", ALL, KeyPurposeId.anyExtendedKeyUsage)))
        .singleElement()
        .asString()
        .contains("serverAuth, clientAuth");
  }

  @Test
  void aFileWithoutAKeyIsNamed() {
    Path file = OURS.ca(directory);

    assertThat(faults(file)).containsExactly(file + " has no private key");
  }
}
