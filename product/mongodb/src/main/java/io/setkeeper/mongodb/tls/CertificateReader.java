package io.setkeeper.mongodb.tls;

import io.setkeeper.core.state.Sha256;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXCertPathBuilderResult;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A reader of a mongod's certificate. In a file, and in what a mongod sends, its own certificate is
 * the first. Those of the CAs between it and a trusted one follow.
 */
public final class CertificateReader {
  private CertificateReader() {}

  /** Reads the certificate in the settings' file; empty if there is none. */
  public static Optional<CertificateView> inFile(TlsSettings settings) {
    try {
      return settings.certificate().isPresent()
          ? view(TlsContext.certificates(settings.certificate().get()), trusted(settings))
          : Optional.empty();
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Reads the first certificate; empty if it is of another kind than X.509.
   *
   * @param trusted the CAs that may have signed it
   */
  public static Optional<CertificateView> view(List<Certificate> chain, Set<TrustAnchor> trusted)
      throws GeneralSecurityException {
    return chain.getFirst() instanceof X509Certificate own
        ? Optional.of(
            new CertificateView(
                Sha256.of(own.getEncoded()),
                own.getSubjectX500Principal().getName(),
                names(own),
                authority(own, chain, trusted),
                own.getNotBefore().toInstant(),
                own.getNotAfter().toInstant()))
        : Optional.empty();
  }

  public static Set<String> names(X509Certificate certificate) throws CertificateParsingException {
    return Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.<List<?>>of())
        .stream()
        .map(name -> String.valueOf(name.get(1)))
        .collect(Collectors.toSet());
  }

  /** An expired certificate is checked as of its last moment, because it is to be replaced. */
  private static Optional<String> authority(
      X509Certificate own, List<Certificate> chain, Set<TrustAnchor> trusted) {
    try {
      PKIXBuilderParameters parameters = pathTo(own, chain, trusted);
      if (own.getNotAfter().toInstant().isBefore(Instant.now())) {
        parameters.setDate(own.getNotAfter());
      }
      return CertPathBuilder.getInstance("PKIX").build(parameters)
              instanceof PKIXCertPathBuilderResult path
          ? Optional.of(
              Sha256.of(path.getTrustAnchor().getTrustedCert().getPublicKey().getEncoded()))
          : Optional.empty();
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** The CAs in the settings' file. */
  public static Set<TrustAnchor> trusted(TlsSettings settings) throws GeneralSecurityException {
    return settings.ca().isPresent()
        ? anchors(TlsContext.certificates(settings.ca().get()))
        : Set.of();
  }

  /** These certificates as those of trusted CAs. */
  static Set<TrustAnchor> anchors(List<? extends Certificate> certificates) {
    Set<TrustAnchor> trusted = new HashSet<>();
    for (Certificate ca : certificates) {
      if (ca instanceof X509Certificate certificate) {
        trusted.add(new TrustAnchor(certificate, null));
      }
    }
    return trusted;
  }

  /** The search for a path from a trusted CA to a certificate. It ignores revocations. */
  static PKIXBuilderParameters pathTo(
      X509Certificate own, List<? extends Certificate> known, Set<TrustAnchor> trusted)
      throws GeneralSecurityException {
    X509CertSelector target = new X509CertSelector();
    target.setCertificate(own);
    PKIXBuilderParameters parameters = new PKIXBuilderParameters(trusted, target);
    parameters.setRevocationEnabled(false);
    parameters.addCertStore(
        CertStore.getInstance("Collection", new CollectionCertStoreParameters(known)));
    return parameters;
  }
}
