import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoSocketReadTimeoutException;
import com.mongodb.ServerAddress;
import com.mongodb.event.ServerHeartbeatFailedEvent;
import com.mongodb.event.ServerMonitorListener;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * Settings for the synchronous Java driver, from a mounted connection Secret with TLS. Copy this
 * file into your application:
 *
 * <pre>MongoClients.create(FailoverSettings.from(Path.of("/bindings/mongodb")).build())</pre>
 *
 * <p>They add two things that the driver lacks: it trusts the Secret's CA, and it closes its
 * connections to a member whose heartbeat times out. Operations that wait for that member then get
 * a network error, and the driver retries them. Slow operations on a working member continue.
 */
public final class FailoverSettings {
  private FailoverSettings() {}

  /** Reads the Secret from the directory at which it is mounted. */
  public static MongoClientSettings.Builder from(Path secret)
      throws IOException, GeneralSecurityException {
    SSLContext tls = trusting(secret.resolve("ca.crt"));
    MonitoredSockets sockets = new MonitoredSockets(tls.getSocketFactory());
    SSLContext monitored =
        new SSLContext(new SocketContext(tls, sockets), tls.getProvider(), tls.getProtocol()) {};
    return MongoClientSettings.builder()
        .applyConnectionString(new ConnectionString(Files.readString(secret.resolve("uri"))))
        .applyToSslSettings(ssl -> ssl.context(monitored))
        .applyToServerSettings(server -> server.addServerMonitorListener(sockets));
  }

  /** A TLS context that trusts every certificate in a PEM file. */
  static SSLContext trusting(Path ca) throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    try (InputStream in = Files.newInputStream(ca)) {
      for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        store.setCertificateEntry("ca-" + store.size(), certificate);
      }
    }
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  /**
   * A socket factory that closes its sockets to a member when that member's heartbeat times out.
   */
  private static final class MonitoredSockets extends SSLSocketFactory
      implements ServerMonitorListener {
    private final SSLSocketFactory factory;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();

    MonitoredSockets(SSLSocketFactory factory) {
      this.factory = factory;
    }

    @Override
    public void serverHeartbeatFailed(ServerHeartbeatFailedEvent event) {
      if (event.getThrowable() instanceof MongoSocketReadTimeoutException timeout) {
        open.stream()
            .filter(it -> leadsTo(it, timeout.getServerAddress()))
            .forEach(MonitoredSockets::abort);
      }
    }

    private static boolean leadsTo(Socket socket, ServerAddress member) {
      return socket.getRemoteSocketAddress() instanceof InetSocketAddress peer
          && member.equals(new ServerAddress(peer.getHostString(), peer.getPort()));
    }

    private static void abort(Socket socket) {
      try (socket) {
        socket.setSoLinger(true, 0); // otherwise, close waits for a blocked write
      } catch (IOException alreadyClosed) {
        // No operation waits on it any more.
      }
    }

    private Socket tracked(Socket socket) {
      open.removeIf(Socket::isClosed);
      open.add(socket);
      return socket;
    }

    @Override
    public Socket createSocket() throws IOException {
      return tracked(factory.createSocket());
    }

    @Override
    public Socket createSocket(Socket plain, String host, int port, boolean close)
        throws IOException {
      return tracked(factory.createSocket(plain, host, port, close));
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
      return tracked(factory.createSocket(host, port));
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
      return tracked(factory.createSocket(host, port));
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort)
        throws IOException {
      return tracked(factory.createSocket(host, port, local, localPort));
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
        throws IOException {
      return tracked(factory.createSocket(host, port, local, localPort));
    }

    @Override
    public String[] getDefaultCipherSuites() {
      return factory.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
      return factory.getSupportedCipherSuites();
    }
  }

  /**
   * A TLS context with another socket factory. The driver has no setting for the factory itself.
   */
  private static final class SocketContext extends SSLContextSpi {
    private final SSLContext context;
    private final SSLSocketFactory sockets;

    SocketContext(SSLContext context, SSLSocketFactory sockets) {
      this.context = context;
      this.sockets = sockets;
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
      return sockets;
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
      throw new IllegalStateException("already initialized");
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
      return context.getServerSocketFactory();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
      return context.createSSLEngine();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
      return context.createSSLEngine(host, port);
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
      return context.getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
      return context.getClientSessionContext();
    }
  }
}
