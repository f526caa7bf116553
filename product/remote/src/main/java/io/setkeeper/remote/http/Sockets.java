package io.setkeeper.remote.http;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketAddress;

/** Helpers for sockets. */
final class Sockets {
  private Sockets() {}

  /** Connects a socket. It is closed if that fails. */
  static Socket connected(Socket socket, SocketAddress address, int timeoutMillis)
      throws IOException {
    try {
      socket.connect(address, timeoutMillis);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }
}
