package io.setkeeper.mongodb.tls;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * A text in PEM with certificates: the content of mongod's {@code --tlsCertificateKeyFile}, which
 * begins with its own certificate and has the key, or of its {@code --tlsCAFile}.
 *
 * @param name where it is from, for messages
 * @param text never printed, because it may have a key
 */
public record CertificateText(String name, String text) {
  private static final byte[] SAMPLE = "sample".getBytes(StandardCharsets.UTF_8);

  /** A certificate, given in DER, and its key. */
  public static CertificateText of(String name, byte[] certificate, PrivateKey key) {
    return new CertificateText(
        name,
        Pem.of("CERTIFICATE", certificate).text() + Pem.of("PRIVATE KEY", key.getEncoded()).text());
  }

  /**
   * The first certificate.
   *
   * @param trusted the certificates of the CAs that may have signed it
   * @throws IllegalArgumentException if one of the texts has no certificate that can be read
   */
  public CertificateView view(CertificateText trusted) {
    try {
      return CertificateReader.view(
              List.copyOf(certificates()), CertificateReader.anchors(trusted.certificates()))
          .orElseThrow(() -> new IllegalArgumentException(name + " has no X.509 certificate"));
    } catch (GeneralSecurityException e) {
      throw unreadable(e);
    }
  }

  /**
   * Checks that the text has the key of its first certificate, and that mongod can read it.
   *
   * @throws IllegalArgumentException if not; the message has the remedy
   */
  public void checkKey() {
    PrivateKey key = key();
    try {
      if (!isOf(certificates().getFirst(), key)) {
        throw new IllegalArgumentException(name + ": the key belongs to another certificate");
      }
    } catch (GeneralSecurityException e) {
      throw unreadable(e);
    }
  }

  /**
   * The private key.
   *
   * @throws IllegalArgumentException if there is none that can be read
   */
  public PrivateKey key() {
    return PrivateKeys.read(name, Pem.parse(name, text), Optional.empty());
  }

  /** The private key alone, in PEM. */
  public String keyText() {
    return Pem.of("PRIVATE KEY", key().getEncoded()).text();
  }

  /** The JDK's name of the algorithm by which a key signs. */
  public static String signatureAlgorithm(PrivateKey key) {
    return switch (key.getAlgorithm()) {
      case "RSA" -> "SHA256withRSA";
      case "EC" -> "SHA256withECDSA";
      default -> key.getAlgorithm();
    };
  }

  /** What one key signs, only the other one confirms. */
  private static boolean isOf(Certificate certificate, PrivateKey key)
      throws GeneralSecurityException {
    String type = key.getAlgorithm();
    if (!type.equals(certificate.getPublicKey().getAlgorithm())) {
      return false;
    }
    Signature signature = Signature.getInstance(signatureAlgorithm(key));
    signature.initSign(key);
    signature.update(SAMPLE);
    byte[] signed = signature.sign();
    try {
      signature.initVerify(certificate.getPublicKey());
      signature.update(SAMPLE);
      return signature.verify(signed);
    } catch (InvalidKeyException | SignatureException e) {
      // a key of another length
      return false;
    }
  }

  /**
   * Whether a CA in this text has signed another text's first certificate. False if either is
   * invalid.
   */
  public boolean trusts(CertificateText issued) {
    try {
      return issued.view(this).authority().isPresent();
    } catch (IllegalArgumentException invalid) {
      return false;
    }
  }

  /** A short hash of the certificates. */
  public String hash() {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      for (X509Certificate certificate : certificates()) {
        digest.update(certificate.getEncoded());
      }
      return HexFormat.of().formatHex(digest.digest(), 0, 6);
    } catch (GeneralSecurityException e) {
      throw unreadable(e);
    }
  }

  /** Whether this text has each certificate of another one. */
  public boolean contains(CertificateText other) {
    return certificates().containsAll(other.certificates());
  }

  /** The certificates of both texts, and nothing else. */
  public CertificateText with(CertificateText other) {
    return joined(Stream.concat(blocks(), other.blocks()));
  }

  /** The certificates that another text does not have. */
  public CertificateText without(CertificateText other) {
    return joined(blocks().filter(block -> other.blocks().noneMatch(block::equals)));
  }

  /** The certificates that another text's first one names as its issuer. */
  public CertificateText issuersOf(CertificateText issued) {
    X500Principal issuer = issued.certificates().getFirst().getIssuerX500Principal();
    return joined(blocks().filter(block -> issuer.equals(subject(block))));
  }

  /** The subject of the first certificate, as RFC 2253 writes it. */
  public String subject() {
    return certificates().getFirst().getSubjectX500Principal().getName();
  }

  private X500Principal subject(Pem block) {
    return new CertificateText(name, block.text())
        .certificates()
        .getFirst()
        .getSubjectX500Principal();
  }

  /** The certificates alone. */
  public CertificateText withoutKey() {
    return joined(blocks());
  }

  /** Each certificate as a text of its own. */
  public List<CertificateText> split() {
    return blocks().map(block -> new CertificateText(name, block.text())).toList();
  }

  private Stream<Pem> blocks() {
    return Pem.parse(name, text).stream().filter(pem -> pem.label().equals("CERTIFICATE"));
  }

  private CertificateText joined(Stream<Pem> blocks) {
    return new CertificateText(
        name, blocks.distinct().map(Pem::text).collect(Collectors.joining()));
  }

  /** The certificates, of which there is at least one. */
  public List<X509Certificate> certificates() {
    List<X509Certificate> found = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (Pem pem : Pem.parse(name, text)) {
        if (pem.label().equals("CERTIFICATE")
            && factory.generateCertificate(new ByteArrayInputStream(pem.der()))
                instanceof X509Certificate certificate) {
          found.add(certificate);
        }
      }
    } catch (GeneralSecurityException e) {
      throw unreadable(e);
    }
    if (found.isEmpty()) {
      throw new IllegalArgumentException(name + " has no -----BEGIN CERTIFICATE-----");
    }
    return found;
  }

  private IllegalArgumentException unreadable(GeneralSecurityException e) {
    return new IllegalArgumentException(
        "%s has a certificate that can't be read: %s".formatted(name, e.getMessage()), e);
  }

  /** Where it is from. */
  @Override
  public String toString() {
    return name;
  }
}
