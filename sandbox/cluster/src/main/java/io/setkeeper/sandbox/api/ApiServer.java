package io.setkeeper.sandbox.api;

import io.setkeeper.sandbox.store.ObjectStore;
import io.setkeeper.system.AtomicFile;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** The API server of a sandbox, running from {@link #start} to {@link #close}. */
public final class ApiServer implements AutoCloseable {
  /** The user of the kubeconfig. */
  private static final String ADMIN = "setkeeper-admin";

  private static final int PLATFORM_THREADS = 6;
  private static final int MOST_CONNECTIONS = 4096;
  private final Server server;
  private final ExecutorService requests;
  private final URI uri;
  private final Certificates certificates;
  private final Tokens tokens;

  private ApiServer(
      Server server, ExecutorService requests, URI uri, Certificates certificates, Tokens tokens) {
    this.server = server;
    this.requests = requests;
    this.uri = uri;
    this.certificates = certificates;
    this.tokens = tokens;
  }

  /**
   * Starts the server.
   *
   * @param store the objects to serve; the caller closes it
   * @throws IOException the port is in use, or the state directory can't be written; the message is
   *     for the user
   */
  public static ApiServer start(ApiServerSettings settings, ObjectStore store) throws IOException {
    Path pki = settings.state().resolve("pki");
    Certificates certificates;
    try {
      certificates = Certificates.in(pki, settings.address(), settings.clock());
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot use the keys in " + pki + ": delete the directory", e);
    }
    Tokens tokens = Tokens.in(pki);
    ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor();
    Server server = new Server(threads(requests));
    ServerConnector connector = connector(server, certificates);
    connector.setHost(settings.address().getHostAddress());
    connector.setPort(settings.port());
    server.addConnector(connector);
    server.addBean(new NetworkConnectionLimit(MOST_CONNECTIONS, server));
    server.setHandler(new ApiHandler(store, tokens, settings, PortForwards.sockets(server)));
    listen(server, connector, settings);
    URI uri =
        URI.create(
            "https://%s:%d"
                .formatted(settings.address().getHostAddress(), connector.getLocalPort()));
    return new ApiServer(server, requests, uri, certificates, tokens);
  }

  private static void listen(Server server, ServerConnector connector, ApiServerSettings settings)
      throws IOException {
    try {
      connector.open();
    } catch (IOException e) {
      throw new IOException(
          "cannot listen on %s:%d: the port is in use, or this machine does not have the address (%s)"
              .formatted(
                  settings.address().getHostAddress(), settings.port(), rootOf(e).getMessage()),
          e);
    }
    try {
      server.start();
    } catch (Exception e) {
      connector.close();
      throw new IOException("the API server does not start: " + e, e);
    }
  }

  private static Throwable rootOf(Throwable e) {
    Throwable cause = e.getCause();
    return cause == null ? e : rootOf(cause);
  }

  /**
   * A pool with a few platform threads for the sockets. Handlers that block run on virtual threads.
   */
  private static QueuedThreadPool threads(ExecutorService requests) {
    // Jetty's own queue would start JMX, only to learn the size of a pointer.
    QueuedThreadPool threads =
        new QueuedThreadPool(PLATFORM_THREADS, 2, new LinkedBlockingQueue<>());
    threads.setName("api-server");
    threads.setDaemon(true);
    threads.setReservedThreads(0);
    threads.setVirtualThreadsExecutor(requests);
    return threads;
  }

  private static ServerConnector connector(Server server, Certificates certificates) {
    SslContextFactory.Server tls = new SslContextFactory.Server();
    tls.setKeyStore(certificates.keys());
    tls.setTrustStore(certificates.keys()); // unused, but Jetty would read all of Java's CAs
    tls.setKeyStorePassword(certificates.password());
    tls.setUseCipherSuitesOrder(false); // Setkeeper's clients ask for the one that is fastest here
    HttpConfiguration http = new HttpConfiguration();
    http.setSendServerVersion(false);
    // SNI checks are off: clients in the sandbox use many names for the server, and some only its
    // address.
    http.addCustomizer(new SecureRequestCustomizer(false));
    ServerConnector connector =
        new ServerConnector(
            server,
            1,
            1,
            AbstractConnectionFactory.getFactories(tls, new HttpConnectionFactory(http)));
    // No idle timeout: a watch is silent for as long as nothing changes.
    connector.setIdleTimeout(0);
    return connector;
  }

  /** The server's URL, such as {@code https://127.1.2.1:6443}. */
  public URI uri() {
    return uri;
  }

  /** The CA certificate that clients trust, in PEM. */
  public String caCertificate() {
    try {
      return certificates.authority();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The bearer token of a service account, the same on each call. The account need not exist. */
  public String tokenFor(String namespace, String serviceAccount) {
    return tokens.tokenOf("system:serviceaccount:" + namespace + ":" + serviceAccount);
  }

  /** Writes the kubeconfig for kubectl and other clients. Only its owner can read it. */
  public void writeKubeconfig(Path file) throws IOException {
    String authority =
        Base64.getEncoder().encodeToString(caCertificate().getBytes(StandardCharsets.UTF_8));
    String text =
        """
        apiVersion: v1
        kind: Config
        clusters:
        - name: setkeeper
          cluster:
            server: %s
            certificate-authority-data: %s
        users:
        - name: setkeeper
          user:
            token: %s
        contexts:
        - name: setkeeper
          context:
            cluster: setkeeper
            user: setkeeper
            namespace: default
        current-context: setkeeper
        """
            .formatted(uri, authority, tokens.tokenOf(ADMIN));
    var ownerOnly =
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
    AtomicFile.replace(file, fresh -> Files.writeString(Files.createFile(fresh, ownerOnly), text));
  }

  /** Ends all requests and watches, and stops the server. */
  @Override
  public void close() {
    // Interrupts the blocked requests: watches and followed logs.
    requests.shutdownNow();
    try {
      server.stop();
    } catch (Exception e) {
      throw new IllegalStateException("the API server does not stop", e);
    }
  }
}
