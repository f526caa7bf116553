package io.setkeeper.operations.security.certificate;

import io.setkeeper.engine.BlockedException;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.CertificateView;
import io.setkeeper.mongodb.tls.MemberCertificate;
import io.setkeeper.operations.security.rotate.RotationReason;
import io.setkeeper.operations.security.rotate.SecretInput;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The new certificate of the members.
 *
 * @param text the certificate with its key, as mongod reads it
 * @param ca the CAs that the members are to trust at the end
 */
record NewCertificate(CertificateText text, CertificateText ca) {
  /**
   * The CAs in a file of the user's.
   *
   * @throws BlockedException if there is none
   */
  static CertificateText authorities(SecretInput file) {
    CertificateText ca = new CertificateText(file.source(), file.text());
    var _ = view(ca, ca);
    return ca;
  }

  /**
   * A certificate and its key, which may be in one file.
   *
   * @throws BlockedException if there is no certificate, or not its key
   */
  static NewCertificate of(SecretInput file, Optional<SecretInput> key, CertificateText ca) {
    String text = key.map(it -> file.text().stripTrailing() + "\n" + it.text()).orElse(file.text());
    CertificateText both = new CertificateText(file.source(), text);
    try {
      both.checkKey();
      return new NewCertificate(both, ca);
    } catch (IllegalArgumentException e) {
      throw new BlockedException(
          RotationReason.CERTIFICATE_UNUSABLE.with(String.valueOf(e.getMessage())));
    }
  }

  /** What the certificate says. */
  CertificateView view() {
    return view(text, ca);
  }

  private static CertificateView view(CertificateText text, CertificateText ca) {
    try {
      return text.view(ca);
    } catch (IllegalArgumentException e) {
      throw new BlockedException(RotationReason.NOT_PEM.with(String.valueOf(e.getMessage())));
    }
  }

  /**
   * Checks that every member can use it, and that the others accept it.
   *
   * @param former the present certificate
   * @param hosts the members' names
   * @throws BlockedException if not
   */
  void check(CertificateView former, List<String> hosts, Instant now) {
    List<String> faults = MemberCertificate.faults(text, ca, hosts, now);
    if (!faults.isEmpty()) {
      throw new BlockedException(
          RotationReason.CERTIFICATE_FAULTY.with(text.name(), String.join("; ", faults)));
    }
    String subject = view().subject();
    if (!subject.equals(former.subject())) {
      throw new BlockedException(
          RotationReason.OTHER_SUBJECT.with(text.name(), subject, former.subject()));
    }
  }
}
