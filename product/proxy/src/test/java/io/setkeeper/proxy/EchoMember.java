package io.setkeeper.proxy;

import io.setkeeper.testkit.TcpServer;

/** A server that sends a greeting and then echoes its input until that ends. */
final class EchoMember implements AutoCloseable {
  private final TcpServer server;

  EchoMember(byte[] greeting) {
    server =
        TcpServer.start(client -> {
          client.getOutputStream().write(greeting);
          client.getInputStream().transferTo(client.getOutputStream());
        });
  }

  Upstream upstream() {
    return Upstream.tcp("127.0.0.1", server.port());
  }

  @Override
  public void close() {
    server.close();
  }
}
