package io.setkeeper.remote.http;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.system.ConnectionLimit;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A local HTTP proxy that leads to one server, either directly or through another proxy.
 *
 * <p>Java's HTTP clients use only plain HTTP proxies without a password. With this proxy in
 * between, they can use all others. They also can give the server another name than the one under
 * which it is reached.
 */
public final class Tunnel implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  /** Each forwarded connection to a pod needs one. */
  static final int MOST_CLIENTS = 2048;

  private final HostPort server;
  private final Optional<ProxyAddress> proxy;
  private final ServerSocket listener;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final ConnectionLimit limit = new ConnectionLimit(MOST_CLIENTS, TIMEOUT);
  private volatile Optional<String> failure = Optional.empty();

  private Tunnel(HostPort server, Optional<ProxyAddress> proxy, ServerSocket listener) {
    this.server = server;
    this.proxy = proxy;
    this.listener = listener;
  }

  /**
   * Listens on a free port of the loopback address. The server is contacted when a client connects.
   *
   * @param proxy the proxy on the way to the server
   */
  public static Tunnel open(HostPort server, Optional<ProxyAddress> proxy) throws IOException {
    ServerSocket listener = new ServerSocket(0, MOST_CLIENTS, InetAddress.getLoopbackAddress());
    Tunnel tunnel = new Tunnel(server, proxy, listener);
    Thread.ofVirtual().name("tunnel").start(tunnel::accept);
    return tunnel;
  }

  /** The host and port of a URL. */
  public static HostPort destination(URI url) {
    int usual = url.getScheme().equals("https") ? 443 : 80;
    return new HostPort(url.getHost(), url.getPort() < 0 ? usual : url.getPort());
  }

  /** The address at which HTTP clients find this proxy. */
  public InetSocketAddress address() {
    return new InetSocketAddress(listener.getInetAddress(), listener.getLocalPort());
  }

  /** The reason why the last connection to the server failed, if it did. */
  public Optional<String> failure() {
    return failure;
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket client = listener.accept();
        Thread.Builder thread = Thread.ofVirtual().name("tunnel-connection");
        limit.admit(client).ifPresent(slot -> thread.start(() -> serve(client, slot)));
      } catch (IOException closed) {
        // the loop ends if the tunnel was closed
      }
    }
  }

  private void serve(Socket client, ConnectionLimit.Slot slot) {
    open.add(client);
    try (client;
        slot) {
      HttpHead head = HttpHead.read(client.getInputStream());
      slot.establish();
      try (Socket upstream = connect(client)) {
        open.add(upstream);
        if (head.text().startsWith("CONNECT ")) {
          answer(client, "200 OK");
        } else {
          upstream.getOutputStream().write(head.text().getBytes(StandardCharsets.ISO_8859_1));
        }
        Thread back = Thread.ofVirtual().start(() -> copy(upstream, client));
        copy(client, upstream);
        back.join();
        open.remove(upstream);
      }
    } catch (IOException over) {
      // a side has closed the connection
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      open.remove(client);
    }
  }

  private Socket connectDirectly() throws IOException {
    Socket socket = new Socket(Proxy.NO_PROXY);
    socket.connect(
        new InetSocketAddress(server.host(), server.port()), Math.toIntExact(TIMEOUT.toMillis()));
    return socket;
  }

  private Socket connect(Socket client) throws IOException {
    try {
      Socket upstream =
          proxy.isPresent() ? proxy.get().connect(server, TIMEOUT) : connectDirectly();
      failure = Optional.empty();
      return upstream;
    } catch (IOException e) {
      String way = proxy.map(p -> "the proxy " + p + " can't reach the server: ").orElse("");
      failure = Optional.of(way + e.getMessage());
      answer(client, "502 Bad Gateway");
      throw e;
    }
  }

  private static void answer(Socket client, String status) throws IOException {
    client
        .getOutputStream()
        .write("HTTP/1.1 %s\r\n\r\n".formatted(status).getBytes(StandardCharsets.US_ASCII));
  }

  /** Copies until either side ends, and then closes both. */
  private static void copy(Socket from, Socket to) {
    try (from;
        to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException over) {
      // a side has closed the connection
    }
  }

  /** Closes the port and all connections. */
  @Override
  public void close() {
    Stream.concat(Stream.of(listener), open.stream()).forEach(Tunnel::close);
  }

  private static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException closed) {
      // nobody needs it any more
    }
  }
}
