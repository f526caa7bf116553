package io.setkeeper.testkit;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.util.io.pem.PemObject;

/** A certificate and its key. An {@link Authority} issues it. */
public record TestCertificate(X509Certificate certificate, PrivateKey key) {
  static final String PASSWORD = "test";

  /** Creates a certificate for some host names that is its own authority. */
  public static TestCertificate of(String subject, String... hosts) {
    return Authority.selfSigned(subject, hosts);
  }

  /** A key store with the certificate and its key. */
  public KeyStore keyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, password());
    store.setKeyEntry("key", key, password(), new Certificate[] {certificate});
    return store;
  }

  /** The password of the key store and of its key. */
  public static char[] password() {
    return PASSWORD.toCharArray();
  }

  /** The certificate in PEM. */
  public String pem() {
    return pemOf(certificate);
  }

  /** Its key in PEM, as PKCS #8. */
  public String keyPem() {
    return pemOf(new PemObject("PRIVATE KEY", key.getEncoded()));
  }

  /** The key and the certificate in one text, as mongod reads them. */
  public String combinedPem() {
    return keyPem() + pem();
  }

  /** Writes the certificate and then its key to a file, and returns the file. */
  public Path write(Path file) {
    return write(file, pem() + keyPem());
  }

  static Path write(Path file, String text) {
    try {
      return Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A certificate, a key or a revocation list in PEM. */
  public static String pemOf(Object object) {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter pem = new JcaPEMWriter(text)) {
      pem.writeObject(object);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }
}
