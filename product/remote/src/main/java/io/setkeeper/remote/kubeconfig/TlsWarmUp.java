package io.setkeeper.remote.kubeconfig;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

/**
 * The preparation of Java's TLS on another core. The first handshake of a process tests every
 * cipher and computes the tables of an elliptic curve. No class cache holds these results.
 */
final class TlsWarmUp {

  private static final AtomicBoolean STARTED = new AtomicBoolean();

  private TlsWarmUp() {}

  /** Returns at once. Only the first call has an effect. */
  static void start() {
    if (!STARTED.getAndSet(true)) {
      Thread.ofPlatform().daemon().name("tls-warm-up").start(TlsWarmUp::writeHello);
    }
  }

  /** Writes the first message of a handshake into a buffer. */
  private static void writeHello() {
    try {
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      context.init(new KeyManager[0], new TrustManager[0], null);
      SSLEngine engine = context.createSSLEngine();
      engine.setUseClientMode(true);
      ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
      engine.wrap(ByteBuffer.allocate(0), hello);
    } catch (GeneralSecurityException | SSLException e) {
      // The real handshake reports it.
    }
  }
}
