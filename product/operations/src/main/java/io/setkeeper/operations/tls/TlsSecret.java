package io.setkeeper.operations.tls;

import io.setkeeper.operations.certificate.CertificateSecrets;

/**
 * The Secret with the files that all pods of a set use for TLS.
 *
 * @param certificate the key in it of the certificate, which has its private key in the same file
 * @param ca the key in it of the trusted CAs
 */
public record TlsSecret(String name, String certificate, String ca) {
  /** The keys that cert-manager writes. */
  public static final String CERTIFICATE = CertificateSecrets.COMBINED;

  public static final String CA = CertificateSecrets.TRUSTED;
}
