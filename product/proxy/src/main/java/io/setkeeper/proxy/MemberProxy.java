package io.setkeeper.proxy;

import io.setkeeper.system.ConnectionLimit;
import java.io.IOException;
import java.io.PushbackInputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The proxy of one member: a listener and the connections through it. */
final class MemberProxy {
  private static final Logger LOG = LoggerFactory.getLogger(MemberProxy.class);
  private static final Duration AFTER_A_FAILED_ACCEPT = Duration.ofMillis(100);
  private static final int TLS_PREFIX = 3;

  /** Ten drivers with full pools. Each connection holds at most two edited messages. */
  static final int MOST_CLIENTS = 1024;

  /** It includes the time for opening the connection to the member. */
  private static final Duration FIRST_MESSAGE = Duration.ofSeconds(30);

  private final MemberAddress member;
  private final ServerSocket listener;
  private final UnaryOperator<String> outside;
  private final Set<ByteConnection> clients = ConcurrentHashMap.newKeySet();
  private final ConnectionLimit limit = new ConnectionLimit(MOST_CLIENTS, FIRST_MESSAGE);
  private final AtomicBoolean reachable = new AtomicBoolean(true);
  private final Thread acceptor;
  private volatile Upstream upstream;

  /** Takes ownership of the listener; {@link #close} closes it. */
  MemberProxy(
      MemberAddress member,
      ServerSocket listener,
      Upstream upstream,
      UnaryOperator<String> outside) {
    this.member = member;
    this.listener = listener;
    this.upstream = upstream;
    this.outside = outside;
    this.acceptor = Thread.ofVirtual().name("proxy-" + member).unstarted(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  void start() {
    acceptor.start();
  }

  /** Changes where new connections go. Open connections stay as they are. */
  void leadTo(Upstream next) {
    upstream = next;
  }

  /** Closes the listener and every connection through it. Its port is free afterwards. */
  void close() {
    try {
      listener.close();
    } catch (IOException e) {
      LOG.debug("Cannot close the proxy for {}: {}", member, e.getMessage());
    }
    clients.forEach(ProxyConnection::closeQuietly);
    awaitAcceptor();
  }

  /**
   * Waits until the acceptor thread has ended. A socket that a virtual thread is blocked on is only
   * closed once that thread has released it.
   */
  private void awaitAcceptor() {
    try {
      acceptor.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket socket = listener.accept();
        Thread.Builder thread = Thread.ofVirtual().name("proxy-requests-" + member);
        limit.admit(socket).ifPresent(slot -> thread.start(() -> admit(socket, slot)));
      } catch (IOException e) {
        if (!listener.isClosed()) {
          LOG.warn("Proxy for {}: cannot accept a connection: {}", member, e.getMessage());
          LockSupport.parkNanos(AFTER_A_FAILED_ACCEPT.toNanos());
        }
      }
    }
  }

  private void admit(Socket socket, ConnectionLimit.Slot slot) {
    try (socket;
        slot) {
      SocketConnection client = SocketConnection.of(socket);
      clients.add(client);
      try {
        if (!listener.isClosed()) {
          serve(client, slot);
        }
      } finally {
        clients.remove(client);
      }
    } catch (IOException e) {
      // The client's connection is closed, as if the member were down.
      LOG.debug("Proxy for {}: {}", member, e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void serve(SocketConnection client, ConnectionLimit.Slot slot)
      throws IOException, InterruptedException {
    if (!(upstream instanceof Upstream.Routable routable)) {
      new ProxyConnection(member, client, open(upstream), outside).run(slot::establish);
      return;
    }
    PushbackInputStream in = new PushbackInputStream(client.in(), TLS_PREFIX);
    byte[] start = in.readNBytes(TLS_PREFIX);
    in.unread(start);
    ByteConnection whole = new SocketConnection(client.socket(), in, client.out());
    if (isTls(start)) {
      slot.establish();
      new ProxyConnection(member, whole, open(routable.direct()), outside).runUnchanged();
    } else {
      new ProxyConnection(member, whole, open(routable), outside).run(slot::establish);
    }
  }

  /**
   * As the length of a message, the start of a TLS handshake would be far more than a hello has.
   */
  private static boolean isTls(byte[] start) {
    return start.length == TLS_PREFIX && start[0] == 0x16 && start[1] == 3 && start[2] > 0;
  }

  /**
   * Opens a connection to the member. Clients retry an unreachable member again and again, so the
   * log has one line when it becomes unreachable and one when it is reachable again.
   */
  private ByteConnection open(Upstream way) throws IOException {
    try {
      ByteConnection connection = way.open();
      if (!reachable.getAndSet(true)) {
        LOG.info("Proxy for {}: the member is reachable again", member);
      }
      return connection;
    } catch (IOException e) {
      if (reachable.getAndSet(false)) {
        LOG.warn("Proxy for {}: cannot reach the member: {}", member, e.getMessage());
      }
      throw e;
    }
  }
}
