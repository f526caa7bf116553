package io.setkeeper.mongodb.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/** The period in which a certificate is valid. */
public record Validity(Instant from, Instant until) {
  public static Validity of(X509Certificate certificate) {
    return new Validity(
        certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant());
  }

  /** That of the CA that expires last, which succeeds the others; empty if the text has none. */
  public static Optional<Validity> ofAuthority(CertificateText trusted) {
    try {
      return trusted.certificates().stream()
          .map(Validity::of)
          .max(Comparator.comparing(Validity::until));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  public Duration lifetime() {
    return Duration.between(from, until);
  }
}
