package io.setkeeper.engine.certificate;

import io.setkeeper.core.maintenance.MaintenancePolicy;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.CertificateView;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/**
 * A certificate authority for one replica set.
 *
 * @param text its certificate and its private key
 * @param lifetime how long the certificates that it issues are valid
 */
public record CertificateAuthority(CertificateText text, Duration lifetime) {
  /** The beginning of the subject of a CA that Setkeeper or the chart has created. */
  public static final String NAME_PREFIX = "CN=setkeeper-ca-";

  /** How long a CA is valid. The chart has the same numbers. */
  public static final Duration LIFE = Duration.ofDays(3_650);

  /** How long the certificates that it issues are valid by default. */
  public static final Duration CERTIFICATE_LIFE = MaintenancePolicy.DEFAULT.certificateLifetime();

  /** How far a certificate is backdated, because the clock of another machine may be behind. */
  public static final Duration EARLIER = CertificateView.BACKDATING;

  /**
   * @throws IllegalArgumentException if the text lacks a certificate, or its key
   */
  public CertificateAuthority {
    text.checkKey();
  }

  public CertificateAuthority(CertificateText text) {
    this(text, CERTIFICATE_LIFE);
  }

  /** The same CA, which issues certificates with another lifetime. */
  public CertificateAuthority issuingFor(Duration other) {
    return new CertificateAuthority(text, other);
  }

  /** Creates a CA. Its name is unique, because a file of trusted CAs may have two. */
  public static CertificateAuthority create(Instant now) {
    X500Principal name =
        new X500Principal(NAME_PREFIX + "%08x".formatted(new SecureRandom().nextInt()));
    try {
      KeyPair key = newKey();
      JcaX509v3CertificateBuilder own = builder(name, name, key, now, now.plus(LIFE));
      own.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
      own.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
      return new CertificateAuthority(signed("The new CA", own, key, key.getPrivate()));
    } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The certificate that members and clients trust, without the key. */
  public CertificateText certificate() {
    return text.withoutKey();
  }

  /** When the CA expires. */
  public Instant until() {
    return text.certificates().getFirst().getNotAfter().toInstant();
  }

  /** Whether the CA would expire before a new certificate with the default lifetime. */
  public boolean isNearItsEnd(Instant now) {
    return until().isBefore(now.plus(CERTIFICATE_LIFE));
  }

  /** Whether this CA has issued a certificate, which may have expired since. */
  public boolean hasIssued(CertificateText certificate) {
    try {
      certificate.certificates().getFirst().verify(text.certificates().getFirst().getPublicKey());
      return true;
    } catch (GeneralSecurityException signedByAnother) {
      return false;
    }
  }

  /**
   * Issues a certificate for servers and clients, with a new key.
   *
   * @param subject as RFC 2253 writes it
   * @param hosts names and IP addresses
   */
  public CertificateText issue(String subject, Collection<String> hosts, Instant now) {
    return issue(new X500Principal(subject), hosts, now, now.plus(lifetime));
  }

  /**
   * Issues the successor of a certificate. It has the same subject, keeps all names and expires
   * later, because only then do the sidecars load it without a restart.
   */
  public CertificateText renew(CertificateText former, Collection<String> moreHosts, Instant now) {
    CertificateView view = former.view(text);
    Set<String> hosts = new TreeSet<>(view.names());
    hosts.addAll(moreHosts);
    Instant until = Collections.max(List.of(now.plus(lifetime), view.until().plusSeconds(1)));
    return issue(former.certificates().getFirst().getSubjectX500Principal(), hosts, now, until);
  }

  private CertificateText issue(
      X500Principal subject, Collection<String> hosts, Instant now, Instant until) {
    try {
      X509Certificate ca = text.certificates().getFirst();
      KeyPair key = newKey();
      // The warnings of expiry look at the certificate, so it must not outlive the CA.
      Instant end = Collections.min(List.of(until, until()));
      JcaX509v3CertificateBuilder builder =
          builder(ca.getSubjectX500Principal(), subject, key, now, end);
      builder.addExtension(
          Extension.subjectAlternativeName,
          false,
          new GeneralNames(
              hosts.stream().map(CertificateAuthority::name).toArray(GeneralName[]::new)));
      builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
      builder.addExtension(
          Extension.extendedKeyUsage,
          false,
          new ExtendedKeyUsage(
              new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth}));
      // The id is copied: Helm, which may have made the CA, can compute it in another way.
      SubjectKeyIdentifier id =
          SubjectKeyIdentifier.fromExtensions(new JcaX509CertificateHolder(ca).getExtensions());
      if (id != null) {
        builder.addExtension(
            Extension.authorityKeyIdentifier,
            false,
            new AuthorityKeyIdentifier(id.getKeyIdentifier()));
      }
      return signed("The new certificate", builder, key, text.key());
    } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static GeneralName name(String host) {
    return new GeneralName(
        IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
  }

  private static JcaX509v3CertificateBuilder builder(
      X500Principal issuer, X500Principal subject, KeyPair key, Instant now, Instant until)
      throws GeneralSecurityException, IOException {
    JcaX509v3CertificateBuilder builder =
        new JcaX509v3CertificateBuilder(
            issuer,
            new BigInteger(120, new SecureRandom()),
            Date.from(now.minus(EARLIER)),
            Date.from(until),
            subject,
            key.getPublic());
    builder.addExtension(
        Extension.subjectKeyIdentifier,
        false,
        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key.getPublic()));
    return builder;
  }

  private static CertificateText signed(
      String name, JcaX509v3CertificateBuilder builder, KeyPair key, PrivateKey signer)
      throws OperatorCreationException, IOException {
    ContentSigner signature =
        new JcaContentSignerBuilder(CertificateText.signatureAlgorithm(signer)).build(signer);
    return CertificateText.of(name, builder.build(signature).getEncoded(), key.getPrivate());
  }

  private static KeyPair newKey() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    return generator.generateKeyPair();
  }
}
