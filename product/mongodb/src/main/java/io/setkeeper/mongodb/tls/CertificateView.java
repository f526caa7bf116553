package io.setkeeper.mongodb.tls;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A certificate of a mongod.
 *
 * @param fingerprint the SHA-256 of the certificate
 * @param subject whom it names, such as {@code CN=mongo,O=shop}
 * @param names the host names and addresses that it is valid for
 * @param authority the SHA-256 of the key of the CA in {@code MONGO_TLS_CA} that has signed it,
 *     itself or through other CAs; empty if none has
 * @param from when it becomes valid
 * @param until when it expires
 */
public record CertificateView(
    String fingerprint,
    String subject,
    Set<String> names,
    Optional<String> authority,
    Instant from,
    Instant until) {
  /** How long before its creation a certificate from Setkeeper becomes valid. */
  public static final Duration BACKDATING = Duration.ofHours(1);

  public CertificateView {
    names = Set.copyOf(names);
  }

  /**
   * When a renewal is late: a sixth of its life before it expires, and at most two weeks.
   * Maintenance and cert-manager renew it when a third is left.
   */
  public Instant renewalDeadline() {
    Duration validity = Duration.between(from, until);
    Duration life = validity.compareTo(BACKDATING) > 0 ? validity.minus(BACKDATING) : validity;
    return until.minus(Collections.min(List.of(life.dividedBy(6), Duration.ofDays(14))));
  }
}
