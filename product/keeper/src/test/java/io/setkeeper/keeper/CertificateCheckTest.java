package io.setkeeper.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.mongodb.tls.CertificateView;
import io.setkeeper.observe.CertificateCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CertificateCheckTest {
  private static final Instant NOW = Instant.parse("2026-11-23T07:00:00Z");
  private static final CertificateView SERVED = certificate("old", 30);
  private static final CertificateView RENEWED = certificate("new", 90);

  /** A certificate of mongod that is valid for so many days. */
  static CertificateView certificate(String fingerprint, int days) {
    return new CertificateView(
        fingerprint,
        "CN=mongo,O=shop",
        Set.of("*.mongo.shop.svc.cluster.local"),
        Optional.of("ca"),
        NOW.minus(Duration.ofDays(60)),
        NOW.plus(Duration.ofDays(days)));
  }

  private static CertificateCheck check(CertificateView served, CertificateView inFile) {
    return CertificateCheck.of(served, Optional.of(inFile), NOW);
  }

  /** Why a certificate does not replace one that expires tomorrow. */
  private static String flaw(CertificateView inFile) {
    return check(certificate("old", 1), inFile) instanceof CertificateCheck.Expires(String why)
        ? why
        : "";
  }

  @Test
  void aRenewedCertificateReplacesTheOldOneAtOnceAndAlsoWhenThatHasExpired() {
    assertThat(check(SERVED, RENEWED)).isEqualTo(new CertificateCheck.Renewed(RENEWED));
    assertThat(check(certificate("old", -1), RENEWED))
        .isEqualTo(new CertificateCheck.Renewed(RENEWED));
  }

  @Test
  void aCertificateThatIsNotRenewedIsReportedShortlyBeforeItExpires() {
    assertThat(check(certificate("old", 15), certificate("old", 15)))
        .isEqualTo(new CertificateCheck.Valid());
    assertThat(flaw(certificate("old", 1))).contains("still has the same one");
    assertThat(CertificateCheck.of(certificate("old", 1), Optional.empty(), NOW))
        .isInstanceOf(CertificateCheck.Expires.class);
  }

  @Test
  void onlyACertificateThatIsValidNowAndForLongerIsARenewedOne() {
    assertThat(flaw(certificate("older", 1))).contains("does not expire later");
    assertThat(check(certificate("old", -2), certificate("newer", -1)))
        .isEqualTo(new CertificateCheck.Expires("the one in its file has expired, too"));
    CertificateView early =
        new CertificateView(
            "new",
            RENEWED.subject(),
            RENEWED.names(),
            RENEWED.authority(),
            NOW.plusSeconds(60),
            RENEWED.until());
    assertThat(flaw(early)).contains("not valid before 2026-11-23T07:01:00Z");
  }

  @Test
  void aCertificateThatOtherMembersMayRefuseIsLeftAlone() {
    assertThat(flaw(with("CN=mongo,O=bakery", RENEWED.names(), "ca")))
        .contains("the subject 'CN=mongo,O=bakery' instead of 'CN=mongo,O=shop'");
    assertThat(flaw(with(RENEWED.subject(), Set.of("mongo.example.org"), "ca")))
        .contains("lacks the names *.mongo.shop.svc.cluster.local");
    assertThat(flaw(with(RENEWED.subject(), RENEWED.names(), "new-ca")))
        .contains("not signed by the same CA");
  }

  @Test
  void aShortLivedCertificateIsReportedOnlyWhenItsRenewalIsLate() {
    CertificateView served =
        new CertificateView(
            "old",
            "CN=mongo",
            Set.of(),
            Optional.of("ca"),
            NOW.minus(CertificateView.BACKDATING),
            NOW.plus(Duration.ofMinutes(12)));

    assertThat(CertificateCheck.of(served, Optional.of(served), NOW.plus(Duration.ofMinutes(9))))
        .isEqualTo(new CertificateCheck.Valid());
    assertThat(CertificateCheck.of(served, Optional.of(served), NOW.plus(Duration.ofMinutes(10))))
        .isInstanceOf(CertificateCheck.Expires.class);
  }

  private static CertificateView with(String subject, Set<String> names, String authority) {
    return new CertificateView(
        "new", subject, names, Optional.of(authority), RENEWED.from(), RENEWED.until());
  }
}
