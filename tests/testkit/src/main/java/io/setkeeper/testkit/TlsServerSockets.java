package io.setkeeper.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ServerSocketFactory;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.TrustManagerFactory;

/** Server sockets that use TLS. Each must name its address, so that none listens on all. */
final class TlsServerSockets extends ServerSocketFactory {
  private final SSLContext context = SSLContext.getInstance("TLS");
  private final boolean demandsClients;

  /** Creates the factory from a store with the server's key and the authority that it trusts. */
  TlsServerSockets(KeyStore store, boolean demandsClients) throws GeneralSecurityException {
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, TestCertificate.password());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    this.demandsClients = demandsClients;
  }

  @Override
  public SSLServerSocket createServerSocket(int port, int backlog, InetAddress address)
      throws IOException {
    SSLServerSocket socket =
        (SSLServerSocket)
            context.getServerSocketFactory().createServerSocket(port, backlog, address);
    socket.setNeedClientAuth(demandsClients);
    return socket;
  }

  @Override
  public SSLServerSocket createServerSocket(int port) {
    throw new UnsupportedOperationException();
  }

  @Override
  public SSLServerSocket createServerSocket(int port, int backlog) {
    throw new UnsupportedOperationException();
  }
}
