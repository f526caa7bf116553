package io.setkeeper.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The sockets of a fake server. Each client has its own thread. Closing disconnects them all. */
public final class TcpServer implements AutoCloseable {
  /** Serves one client, whose socket is closed afterwards. */
  public interface Handler {
    void serve(Socket client) throws IOException, InterruptedException;
  }

  private final ServerSocket listener;
  private final Set<Socket> clients = ConcurrentHashMap.newKeySet();

  /** Begins to accept the clients of a socket. */
  public TcpServer(ServerSocket listener, Handler handler) {
    this.listener = listener;
    Thread.ofVirtual().start(() -> accept(handler));
  }

  /** Starts a server on a free port of loopback. */
  public static TcpServer start(Handler handler) {
    try {
      return new TcpServer(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()), handler);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public int port() {
    return listener.getLocalPort();
  }

  private void accept(Handler handler) {
    try {
      while (true) {
        Socket client = listener.accept();
        clients.add(client);
        Thread.ofVirtual().start(() -> serve(client, handler));
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private void serve(Socket client, Handler handler) {
    try (client) {
      handler.serve(client);
    } catch (IOException | InterruptedException ended) {
      // The client has disconnected, or the test is over.
    } finally {
      clients.remove(client);
    }
  }

  void disconnectClients() {
    clients.forEach(TcpServer::end);
  }

  private static void end(AutoCloseable socket) {
    try {
      socket.close();
    } catch (Exception ended) {
      // It was closed before.
    }
  }

  @Override
  public void close() {
    end(listener);
    disconnectClients();
  }
}
