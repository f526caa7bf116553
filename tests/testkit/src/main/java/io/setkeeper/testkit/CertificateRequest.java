package io.setkeeper.testkit;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * What a new certificate says.
 *
 * @param subject its common name; other parts of the name may follow: {@code mongo,O=shop}
 * @param purpose its only purpose; empty for all
 */
record CertificateRequest(
    String subject,
    List<String> hosts,
    Instant expiry,
    Optional<KeyPurposeId> purpose,
    boolean isAuthority) {
  /** Long enough that the status does not warn of the expiry. */
  static final Duration LIFETIME = Duration.ofDays(90);

  private static final SecureRandom RANDOM = new SecureRandom();

  /**
   * Creates a key and its certificate.
   *
   * @param algorithm the algorithm of the key: {@code EC} or {@code RSA}
   * @param issuer the signer; empty if the certificate signs itself
   */
  TestCertificate sign(String algorithm, Optional<TestCertificate> issuer) {
    try {
      KeyPair keys = keyPair(algorithm);
      X500Principal name = new X500Principal("CN=" + subject);
      Instant now = Instant.now();
      Instant start = expiry.isAfter(now) ? now.minus(Duration.ofHours(1)) : expiry.minus(LIFETIME);
      JcaX509v3CertificateBuilder builder =
          new JcaX509v3CertificateBuilder(
              issuer.map(it -> it.certificate().getSubjectX500Principal()).orElse(name),
              new BigInteger(63, RANDOM),
              Date.from(start),
              Date.from(expiry),
              name,
              keys.getPublic());
      JcaX509ExtensionUtils ids = new JcaX509ExtensionUtils();
      builder.addExtension(
          Extension.subjectKeyIdentifier, false, ids.createSubjectKeyIdentifier(keys.getPublic()));
      if (issuer.isPresent()) {
        builder.addExtension(
            Extension.authorityKeyIdentifier,
            false,
            ids.createAuthorityKeyIdentifier(issuer.get().certificate().getPublicKey()));
      }
      if (isAuthority) {
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
      }
      if (!hosts.isEmpty()) {
        builder.addExtension(Extension.subjectAlternativeName, false, names());
      }
      if (purpose.isPresent()) {
        builder.addExtension(
            Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purpose.get()));
      }
      ContentSigner signer = signer(issuer.map(TestCertificate::key).orElse(keys.getPrivate()));
      return new TestCertificate(
          new JcaX509CertificateConverter().getCertificate(builder.build(signer)),
          keys.getPrivate());
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  static ContentSigner signer(PrivateKey key) {
    String algorithm = key.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA";
    try {
      return new JcaContentSignerBuilder(algorithm).build(key);
    } catch (OperatorCreationException e) {
      throw new IllegalStateException(e);
    }
  }

  private GeneralNames names() {
    return new GeneralNames(
        hosts.stream()
            .map(host -> new GeneralName(GeneralName.dNSName, host))
            .toArray(GeneralName[]::new));
  }

  private static KeyPair keyPair(String algorithm) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(
        algorithm.equals("RSA")
            ? new RSAKeyGenParameterSpec(2048, RSAKeyGenParameterSpec.F4)
            : new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }
}
