package io.setkeeper.authoring.join;

import io.setkeeper.core.state.Protection;
import io.setkeeper.engine.certificate.CertificateAuthority;
import io.setkeeper.mongodb.tls.CertificateText;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The certificates and keys that belong to a source. They are recognized by their signatures,
 * because each installation names its files differently. Pure.
 *
 * @param served the certificate that the source presents
 * @param trusted the CA file that verifies it
 * @param authority a CA of that file whose key is known
 * @param client a certificate from such a CA, with its key
 */
record SourceTls(
    CertificateText served,
    CertificateText trusted,
    Optional<CertificateAuthority> authority,
    Optional<CertificateText> client) {
  private static final String NAME = "The source's CA";

  /** Sorts texts in PEM; empty if none of them verifies the source's certificate. */
  static Optional<SourceTls> of(CertificateText served, List<String> texts) {
    List<CertificateText> files = texts.stream().flatMap(it -> authoritiesIn(it).stream()).toList();
    return files.stream()
        .filter(it -> it.trusts(served))
        .reduce(CertificateText::with)
        .map(it -> withIssuers(it, files))
        .map(trusted ->
            new SourceTls(
                served,
                trusted,
                withKey(trusted.split().stream().filter(SourceTls::mayIssue), texts)
                    .map(CertificateAuthority::new),
                withKey(
                    texts.stream().map(it -> new CertificateText(NAME, it)).filter(trusted::trusts),
                    texts)));
  }

  /** Adds the files with the CAs above an intermediate one, because mongod needs the root. */
  private static CertificateText withIssuers(CertificateText trusted, List<CertificateText> files) {
    return files.stream()
        .filter(it -> !trusted.contains(it) && trusted.split().stream().anyMatch(it::trusts))
        .findFirst()
        .map(it -> withIssuers(trusted.with(it), files))
        .orElse(trusted);
  }

  private static Optional<CertificateText> authoritiesIn(String text) {
    try {
      return new CertificateText(NAME, text)
          .split().stream()
              .filter(it -> mayIssue(it) || isSelfSigned(it))
              .reduce(CertificateText::with);
    } catch (IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  private static boolean mayIssue(CertificateText certificate) {
    return certificate.certificates().getFirst().getBasicConstraints() >= 0;
  }

  private static boolean isSelfSigned(CertificateText certificate) {
    X509Certificate first = certificate.certificates().getFirst();
    return first.getSubjectX500Principal().equals(first.getIssuerX500Principal());
  }

  private static Optional<CertificateText> withKey(
      Stream<CertificateText> certificates, List<String> keys) {
    return certificates
        .flatMap(it -> keys.stream().flatMap(key -> pair(it, key).stream()))
        .findFirst();
  }

  private static Optional<CertificateText> pair(CertificateText certificate, String key) {
    try {
      CertificateText both =
          new CertificateText(
              NAME, certificate.withoutKey().text() + new CertificateText(NAME, key).keyText());
      both.checkKey();
      return Optional.of(both);
    } catch (IllegalArgumentException notItsKey) {
      return Optional.empty();
    }
  }

  /**
   * Whether a certificate is valid for a host. Without alternative names, mongod uses the common
   * name.
   */
  static boolean covers(CertificateText certificate, String host) {
    Set<String> names = certificate.view(certificate).names();
    return (names.isEmpty()
            ? Stream.of(certificate.subject().split(",", -1))
                .filter(it -> it.startsWith("CN="))
                .map(it -> it.substring(3))
            : names.stream())
        .anyMatch(it -> Protection.covers(it, host));
  }
}
