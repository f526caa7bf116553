package io.setkeeper.remote.kubeconfig;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

/**
 * The work that a process does once for its first request to an API server: tables for elliptic
 * curves, and the setup of TLS and of the client. A caller that waits for a server to start can do
 * it meanwhile. It opens no connection.
 */
public final class ClientWarmUp {
  private ClientWarmUp() {}

  /** Begins the work on a thread that nobody waits for. */
  public static void start() {
    Thread.ofPlatform().daemon().name("warm-up").start(ClientWarmUp::run);
  }

  private static void run() {
    try {
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, new TrustManager[0], null);
      SSLEngine engine = tls.createSSLEngine();
      engine.setUseClientMode(true);
      engine.wrap(
          ByteBuffer.allocate(0), ByteBuffer.allocate(engine.getSession().getPacketBufferSize()));
    } catch (GeneralSecurityException | SSLException e) {
      return; // the first request fails in the same way, and says so
    }
    Config unused = Config.empty();
    unused.setTrustCerts(true); // or it would read Java's CAs
    new KubernetesClientImpl(
            HttpClients.builder(unused).build(), unused, null, new KubernetesSerialization())
        .close();
  }
}
