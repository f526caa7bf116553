package io.setkeeper.remote.http;

import io.setkeeper.testkit.TcpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A proxy for tests, which speaks HTTP and SOCKS 5. Whatever server it is asked for, it leads to
 * one port of this machine. So a test can use any name.
 */
public final class TestProxy implements AutoCloseable {
  private final TcpServer listener;
  private final int port;
  private final List<String> requests = new CopyOnWriteArrayList<>();

  /** Starts the proxy. */
  public TestProxy(int port) {
    this.port = port;
    this.listener = TcpServer.start(this::serve);
  }

  /** The proxy's own port on 127.0.0.1. */
  public int port() {
    return listener.port();
  }

  /** The requests so far: an HTTP head each, or {@code SOCKS host}. */
  public List<String> requests() {
    return requests;
  }

  private void serve(Socket client) throws IOException, InterruptedException {
    try (Socket server = new Socket()) {
      server.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      InputStream in = client.getInputStream();
      int first = in.read();
      if (first == 5) {
        socks(client);
      } else {
        requests.add((char) first + HttpHead.read(in).text());
        client
            .getOutputStream()
            .write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      }
      Thread back = Thread.ofVirtual().start(() -> copy(server, client));
      copy(client, server);
      back.join();
    }
  }

  /** Answers a SOCKS greeting and a request that names the server. */
  private void socks(Socket client) throws IOException {
    InputStream in = client.getInputStream();
    in.readNBytes(in.read());
    client.getOutputStream().write(new byte[] {5, 0});
    in.readNBytes(4);
    requests.add("SOCKS " + new String(in.readNBytes(in.read()), StandardCharsets.US_ASCII));
    in.readNBytes(2);
    client.getOutputStream().write(new byte[] {5, 0, 0, 1, 127, 0, 0, 1, 0, 80});
  }

  private static void copy(Socket from, Socket to) {
    try (from;
        to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException over) {
      // a side has closed the connection
    }
  }

  @Override
  public void close() {
    listener.close();
  }
}
