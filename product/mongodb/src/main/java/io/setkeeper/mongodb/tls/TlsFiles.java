package io.setkeeper.mongodb.tls;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The two files with which a server uses TLS.
 *
 * @param certificate its certificate, with the key and any intermediate CAs
 * @param ca the CAs that it trusts
 */
public record TlsFiles(CertificateText certificate, CertificateText ca) {
  /** Why members with these host names can't use the files; empty if they can. */
  public Optional<String> fault(List<String> hosts, Instant now) {
    return MemberCertificate.faults(certificate, ca, hosts, now).stream()
        .findFirst()
        .or(() ->
            Optional.of(validUntil()).filter(now::isAfter).map(end -> "the CA expired on " + end));
  }

  /**
   * When the certificate or one of its CAs expires. cert-manager lets a certificate outlive its CA.
   */
  public Instant validUntil() {
    Optional<Instant> ofCa =
        ca.split().stream()
            .filter(it -> it.trusts(certificate))
            .map(it -> it.certificates().getFirst().getNotAfter().toInstant())
            .max(Comparator.naturalOrder());
    return Stream.concat(
            certificate.certificates().stream().map(it -> it.getNotAfter().toInstant()),
            ofCa.stream())
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }
}
