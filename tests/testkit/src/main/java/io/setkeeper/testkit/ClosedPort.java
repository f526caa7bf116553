package io.setkeeper.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * A port of 127.0.0.1 that refuses connections. It is reserved, so nobody else can listen on it.
 */
public record ClosedPort(Socket socket) implements AutoCloseable {
  /** Reserves a free port. */
  public static ClosedPort reserve() {
    try {
      Socket socket = new Socket();
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      return new ClosedPort(socket);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Finds a free port and releases it, so that a server can listen on it. */
  public static int free() {
    try (ClosedPort port = reserve()) {
      return port.number();
    }
  }

  /** The port's number. */
  public int number() {
    return socket.getLocalPort();
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
