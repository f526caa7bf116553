package io.setkeeper.operations.security.certificate;

import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.certificate.CertificateAuthority;
import io.setkeeper.engine.certificate.SetNames;
import io.setkeeper.mongodb.tls.CertificateView;
import io.setkeeper.operations.security.rotate.CertificateEntries;
import io.setkeeper.operations.security.rotate.SecretOwner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A certificate that Setkeeper or its chart has issued, as it was read. It offers the one step of a
 * {@link Renewal} that is safe without a person and in any state of the set: a successor from the
 * same CA.
 */
public final class SelfIssuedCertificate {
  private final CertificateEntries files;
  private final CertificateEntries.Read present;
  private final CaSecret stored;

  private SelfIssuedCertificate(
      CertificateEntries files, CertificateEntries.Read present, CaSecret stored) {
    this.files = files;
    this.present = present;
    this.stored = stored;
  }

  /** Reads the Secrets; empty if the set has no TLS, or if somebody else issues its certificate. */
  public static Optional<SelfIssuedCertificate> read(OperationTarget target) {
    return CertificateEntries.find(target, target.template()).flatMap(it -> read(target, it));
  }

  private static Optional<SelfIssuedCertificate> read(
      OperationTarget target, CertificateEntries files) {
    CertificateEntries.Read present = files.read();
    CaSecret stored;
    try {
      stored = CaSecret.of(present.certificateSecret(), SetNames.of(target));
    } catch (BlockedException otherIssuer) {
      return Optional.empty();
    }
    // After a rotation to the user's own CA, the Secret still names ours.
    return Optional.of(new SelfIssuedCertificate(files, present, stored))
        .filter(it -> it.caUntil().isPresent() || it.namesOurCa());
  }

  private boolean namesOurCa() {
    return present
        .certificate()
        .certificates()
        .getFirst()
        .getIssuerX500Principal()
        .getName()
        .startsWith(CertificateAuthority.NAME_PREFIX);
  }

  public CertificateView view() {
    return new NewCertificate(present.certificate(), present.ca()).view();
  }

  /** When the CA expires; empty if it can't issue a successor. */
  public Optional<Instant> caUntil() {
    try {
      return Optional.of(issuer().until());
    } catch (BlockedException unusable) {
      return Optional.empty();
    }
  }

  /**
   * Checks that a renewal is possible, and that no other tool would undo it.
   *
   * @throws BlockedException if not
   */
  public void checkRenewal() {
    var _ = issuer();
    BlockedException.throwIfPresent(SecretOwner.obstacleToCertificate(present.certificateSecret()));
  }

  /** Writes the successor, unless the Secret has changed since it was read. Returns its expiry. */
  public Instant renew(Duration lifetime, Instant now) {
    checkRenewal();
    NewCertificate next =
        new NewCertificate(
            issuer().issuingFor(lifetime).renew(present.certificate(), stored.names().hosts(), now),
            present.ca());
    next.check(view(), List.of(), now);
    files.writeCertificate(present, next.text());
    return next.view().until();
  }

  private CertificateAuthority issuer() {
    if (stored.former().isPresent()) {
      throw new BlockedException(RenewalReason.CA_CHANGING.with());
    }
    return Renewal.issuer(present, stored);
  }
}
