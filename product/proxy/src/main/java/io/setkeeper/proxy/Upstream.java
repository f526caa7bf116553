package io.setkeeper.proxy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** The member's side of a proxy: it opens the connections to the member. */
@FunctionalInterface
public interface Upstream {
  /**
   * Opens a connection to the member. Called once for each client, on a thread that may block.
   *
   * @throws IOException if the member cannot be reached; the client's connection is then closed
   */
  ByteConnection open() throws IOException;

  /**
   * A TCP connection to the member. The host name is resolved again for each connection. An attempt
   * times out after 10 seconds.
   *
   * @param port 1 to 65535
   */
  static Upstream tcp(String host, int port) {
    return tcp(host, port, socket -> socket);
  }

  /**
   * A TCP connection that carries another protocol layer, such as TLS.
   *
   * @param over adds the layer to the new connection, and closes the connection if that fails
   */
  static Upstream tcp(String host, int port, Layer over) {
    Ports.check(port);
    return () -> {
      Socket socket = new Socket();
      try {
        socket.connect(new InetSocketAddress(host, port), SocketConnection.CONNECT_TIMEOUT_MILLIS);
        return SocketConnection.of(over.over(socket));
      } catch (IOException | RuntimeException e) {
        socket.close();
        throw e;
      }
    };
  }

  /** A protocol layer on top of a plain connection. */
  @FunctionalInterface
  interface Layer {
    /**
     * Adds the layer.
     *
     * @throws IOException if the other side does not support it
     */
    Socket over(Socket plain) throws IOException;
  }

  /**
   * A member whose name in the config is its proxy's address. The other members connect through the
   * proxy too, and their TLS passes through.
   *
   * @param forPlainClients the way for a client without TLS
   * @param direct a connection without any layer
   */
  record Routable(Upstream forPlainClients, Upstream direct) implements Upstream {
    @Override
    public ByteConnection open() throws IOException {
      return forPlainClients.open();
    }
  }
}
