package io.setkeeper.e2e.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * What a client knows about a set: the contents of a connection Secret.
 *
 * @param ca the CA's certificates; empty without TLS
 */
public record Binding(String uri, String ca) {
  /** Returns it as one line. */
  public String json() {
    return JsonMapper.shared().writeValueAsString(this);
  }

  static Binding parse(String json) {
    return JsonMapper.shared().readValue(json, Binding.class);
  }

  MongoClientSettings.Builder settings() {
    MongoClientSettings.Builder settings =
        MongoClientSettings.builder().applyConnectionString(new ConnectionString(uri));
    return ca.isEmpty() ? settings : settings.applyToSslSettings(tls -> tls.context(trusting(ca)));
  }

  /** Returns a TLS context that trusts these certificates. */
  public static SSLContext trusting(String pem) {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (Certificate ca :
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(pem.getBytes(UTF_8)))) {
        store.setCertificateEntry("ca-" + store.size(), ca);
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
