package io.setkeeper.remote.kubeconfig;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.internal.CertUtils;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** The factory of HTTP clients for an API server. */
final class HttpClients {

  private HttpClients() {}

  /**
   * A builder with fabric8's settings, but without a proxy.
   *
   * @throws KubernetesClientException if a certificate or the key can't be read
   */
  static HttpClient.Builder builder(Config config) {
    HttpClient.Factory factory = new JdkHttpClientFactory();
    HttpClient.Builder http = factory.newBuilder();
    // Port-forward needs HTTP/1.1 anyway, and the class cache is trained on it.
    http.preferHttp11()
        .followAllRedirects()
        .tlsVersions(config.getTlsVersions())
        .connectTimeout(config.getConnectionTimeout(), TimeUnit.MILLISECONDS)
        .tag(config.getRequestConfig());
    HttpClientUtils.createApplicableInterceptors(config, factory)
        .forEach(http::addOrReplaceInterceptor);
    try {
      return http.sslContext(keys(config), trust(config));
    } catch (GeneralSecurityException | IOException | RuntimeException e) {
      throw new KubernetesClientException("TLS can't be set up", e);
    }
  }

  /** The certificate names the algorithm of its key. fabric8 would assume RSA. */
  private static KeyManager[] keys(Config config) throws GeneralSecurityException, IOException {
    if (config.getClientCertData() != null || config.getClientCertFile() != null) {
      InputStream pem =
          CertUtils.getInputStreamFromDataOrFile(
              config.getClientCertData(), config.getClientCertFile());
      Certificate own = CertificateFactory.getInstance("X.509").generateCertificate(pem);
      config.setClientKeyAlgo(own.getPublicKey().getAlgorithm());
    }
    return SSLUtils.keyManagers(config);
  }

  /** As with kubectl, a cluster's own CA is the only one. fabric8 would add all of Java's. */
  private static TrustManager[] trust(Config config) throws GeneralSecurityException, IOException {
    if (config.isTrustCerts()
        || (config.getCaCertData() == null && config.getCaCertFile() == null)) {
      return SSLUtils.trustManagers(config);
    }
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    InputStream pem =
        CertUtils.getInputStreamFromDataOrFile(config.getCaCertData(), config.getCaCertFile());
    for (Certificate ca : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
      store.setCertificateEntry("ca-" + store.size(), ca);
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    return trust.getTrustManagers();
  }
}
