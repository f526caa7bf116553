package io.setkeeper.mongodb.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CRL;
import java.security.cert.CertStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * TLS settings in the form that the JDK uses.
 *
 * @param context the context with the trusted certificates and the client's own
 * @param settings the settings that it was made from
 * @param written when the files were written
 */
public record TlsContext(SSLContext context, TlsSettings settings, List<Long> written) {
  private static final char[] NO_PASSWORD = new char[0];

  /**
   * Reads the files.
   *
   * @throws IllegalArgumentException if a file is invalid; the message names it
   */
  public static TlsContext of(TlsSettings settings) {
    // If a file is replaced while it is read, it is read again the next time.
    List<Long> written = written(settings);
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys(settings), trust(settings), null);
      return new TlsContext(context, settings, written);
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalArgumentException("TLS to mongod can't be set up: " + e.getMessage(), e);
    }
  }

  /** A context for files that are not on disk. */
  static SSLContext inMemory(TlsFiles files) throws GeneralSecurityException, IOException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        keys(files.certificate().key(), files.certificate().certificates()),
        trust(storeOf(files.ca().certificates())),
        null);
    return context;
  }

  /** Reads the files again if they have been replaced, because certificates are renewed. */
  public TlsContext renewed() {
    if (written.equals(written(settings))) {
      return this;
    }
    try {
      return of(settings);
    } catch (IllegalArgumentException e) {
      // A file is just being replaced. The certificates that were read before are still valid.
      return this;
    }
  }

  private static List<Long> written(TlsSettings settings) {
    return Stream.of(settings.ca(), settings.certificate(), settings.key(), settings.crl())
        .flatMap(Optional::stream)
        .map(file -> file.toFile().lastModified())
        .toList();
  }

  private static KeyManager @Nullable [] keys(TlsSettings settings)
      throws GeneralSecurityException, IOException {
    if (settings.certificate().isEmpty()) {
      return null;
    }
    Path file = settings.certificate().get();
    return keys(
        PrivateKeys.read(settings.key().orElse(file), settings.keyPassword()), certificates(file));
  }

  private static KeyManager[] keys(PrivateKey key, List<? extends Certificate> chain)
      throws GeneralSecurityException, IOException {
    KeyStore store = emptyStore();
    store.setKeyEntry("client", key, NO_PASSWORD, chain.toArray(new Certificate[0]));
    KeyManagerFactory factory =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, NO_PASSWORD);
    return factory.getKeyManagers();
  }

  private static TrustManager @Nullable [] trust(TlsSettings settings)
      throws GeneralSecurityException, IOException {
    if (settings.allowInvalidCertificates()) {
      return new TrustManager[] {new TrustAll()};
    }
    Optional<KeyStore> store = Optional.empty();
    if (settings.ca().isPresent()) {
      store = Optional.of(storeOf(certificates(settings.ca().get())));
    }
    if (settings.crl().isPresent()) {
      return trustUnlessRevoked(store, settings.crl().get());
    }
    return store.isEmpty() ? null : trust(store.get());
  }

  private static TrustManager[] trust(KeyStore store) throws GeneralSecurityException {
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    return factory.getTrustManagers();
  }

  private static TrustManager[] trustUnlessRevoked(Optional<KeyStore> store, Path crl)
      throws GeneralSecurityException {
    if (store.isEmpty()) {
      throw new IllegalArgumentException(
          crl + " needs the certificate of the CA that signs it: set MONGO_TLS_CA, too");
    }
    PKIXBuilderParameters parameters =
        new PKIXBuilderParameters(store.get(), new X509CertSelector());
    parameters.setRevocationEnabled(true);
    parameters.addCertStore(
        CertStore.getInstance("Collection", new CollectionCertStoreParameters(crls(crl))));
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(new CertPathTrustManagerParameters(parameters));
    return factory.getTrustManagers();
  }

  private static KeyStore storeOf(List<? extends Certificate> trusted)
      throws GeneralSecurityException, IOException {
    KeyStore store = emptyStore();
    for (Certificate certificate : trusted) {
      store.setCertificateEntry("ca-" + store.size(), certificate);
    }
    return store;
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  /** Reads the certificates in a file, of which there is at least one. */
  static List<Certificate> certificates(Path file) throws GeneralSecurityException {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    List<Certificate> certificates = new ArrayList<>();
    for (byte[] der : blocks(file, "CERTIFICATE")) {
      certificates.add(factory.generateCertificate(new ByteArrayInputStream(der)));
    }
    return certificates;
  }

  private static List<CRL> crls(Path file) throws GeneralSecurityException {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    List<CRL> crls = new ArrayList<>();
    for (byte[] der : blocks(file, "X509 CRL")) {
      crls.add(factory.generateCRL(new ByteArrayInputStream(der)));
    }
    return crls;
  }

  private static List<byte[]> blocks(Path file, String label) {
    List<byte[]> blocks =
        Pem.read(file).stream().filter(pem -> pem.label().equals(label)).map(Pem::der).toList();
    if (blocks.isEmpty()) {
      throw new IllegalArgumentException("%s has no -----BEGIN %s-----".formatted(file, label));
    }
    return blocks;
  }

  /**
   * A trust manager that accepts every certificate. It is deliberately not an
   * X509ExtendedTrustManager: so the JDK still checks the host name
   * (sun.security.ssl.AbstractTrustManagerWrapper), which has a setting of its own.
   */
  private static final class TrustAll implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
