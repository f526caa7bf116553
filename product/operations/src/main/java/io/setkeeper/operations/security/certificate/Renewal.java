package io.setkeeper.operations.security.certificate;

import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.certificate.CertificateAuthority;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.operations.security.rotate.CertificateEntries;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What one call does with a certificate that Setkeeper has made. Deciding it changes nothing.
 *
 * <p>Another CA takes two calls. Between them a person gives it to the clients, which would
 * otherwise refuse the members. An expired certificate serves no client, so it is replaced at once.
 *
 * @param ca the CA at the end
 * @param isCaNew whether that is not stored yet
 * @param former the CA that it replaces; empty if the CA stays
 * @param trusted the CAs that the members are to trust. Those that a person has added stay
 * @param certificate empty if this call only makes the members trust the new CA, too
 * @param isExpired whether the present certificate has expired
 */
record Renewal(
    CertificateAuthority ca,
    boolean isCaNew,
    Optional<CertificateText> former,
    CertificateText trusted,
    Optional<NewCertificate> certificate,
    boolean isExpired) {

  /**
   * @param wantsNewCa whether the CA is to be replaced before it is near its end. That repeats the
   *     first call, and never begins the second
   * @throws BlockedException if the CA is lost, or has not issued the certificate
   */
  static Renewal of(
      CertificateEntries.Read present,
      CaSecret stored,
      boolean wantsNewCa,
      Duration lifetime,
      Instant now) {
    CertificateText old = present.certificate();
    boolean isExpired = now.isAfter(new NewCertificate(old, present.ca()).view().until());
    boolean isCaNew =
        stored.former().isEmpty() && (wantsNewCa || isDue(issuer(present, stored), isExpired, now));
    CertificateAuthority ca = isCaNew ? CertificateAuthority.create(now) : stored.authority();
    Optional<CertificateText> former =
        isCaNew ? Optional.of(present.ca().issuersOf(old)) : stored.former();
    CertificateText trusted =
        former.map(it -> present.ca().without(it).with(ca.certificate())).orElse(present.ca());
    Optional<CertificateText> next;
    if (former.isEmpty()
        || isExpired
        || (!wantsNewCa && stored.isAnnounced(ca) && !ca.hasIssued(old))) {
      next = Optional.of(ca.issuingFor(lifetime).renew(old, stored.names().hosts(), now));
    } else {
      // A call that was interrupted may have written the certificate already.
      next = Optional.of(old).filter(ca::hasIssued);
    }
    return new Renewal(
        ca, isCaNew, former, trusted, next.map(it -> new NewCertificate(it, trusted)), isExpired);
  }

  /** A set that is down comes back soonest with the CA that its clients have. */
  private static boolean isDue(CertificateAuthority ca, boolean isExpired, Instant now) {
    return isExpired ? now.isAfter(ca.until()) : ca.isNearItsEnd(now);
  }

  static CertificateAuthority issuer(CertificateEntries.Read present, CaSecret stored) {
    CertificateAuthority ca = stored.authority();
    if (!ca.hasIssued(present.certificate())) {
      throw new BlockedException(
          RenewalReason.OTHER_CA.with(present.certificateSecret().name(), stored.ref().name()));
    }
    return ca;
  }
}
