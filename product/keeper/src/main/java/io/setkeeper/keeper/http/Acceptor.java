package io.setkeeper.keeper.http;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A listening socket whose connections never wait for each other. One worker thread serves them,
 * because that is cheapest for a probe each second. While the worker is busy, each further
 * connection gets a virtual thread.
 */
final class Acceptor implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Acceptor.class);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  private final ServerSocket socket;
  private final Handler handler;
  private final Thread accepting;
  private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
  private final ExecutorService overflow = Executors.newVirtualThreadPerTaskExecutor();
  private final ExecutorService worker =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().name("http-worker").daemon().factory(),
          (task, _) -> overflow.execute(task));

  /** The handler of a connection, which is closed when it returns. It may block. */
  @FunctionalInterface
  interface Handler {
    void handle(Socket connection) throws IOException;
  }

  /**
   * Starts to listen.
   *
   * @throws IOException if it can't listen on the address
   */
  Acceptor(InetSocketAddress address, Handler handler) throws IOException {
    this.handler = handler;
    this.socket = new ServerSocket();
    try {
      socket.bind(address);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
    this.accepting = Thread.ofPlatform().name("http-acceptor").daemon().start(this::accept);
  }

  InetSocketAddress address() {
    return new InetSocketAddress(socket.getInetAddress(), socket.getLocalPort());
  }

  private void accept() {
    while (!socket.isClosed()) {
      try {
        Socket connection = socket.accept();
        connections.add(connection);
        worker.execute(() -> serve(connection));
      } catch (IOException | RejectedExecutionException e) {
        if (!socket.isClosed()) {
          log.warn("Can't accept a connection on {}: {}", address(), e.getMessage());
          LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
        }
      }
    }
  }

  private void serve(Socket connection) {
    try (connection) {
      handler.handle(connection);
    } catch (IOException e) {
      log.debug("A connection from {} has ended: {}", connection.getInetAddress(), e.toString());
    } finally {
      connections.remove(connection);
    }
  }

  /** Frees the address, closes all connections, and interrupts their handlers. */
  @Override
  public void close() {
    closeQuietly(socket);
    try {
      accepting.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    connections.forEach(Acceptor::closeQuietly);
    worker.shutdownNow();
    overflow.shutdownNow();
  }

  private static void closeQuietly(Closeable open) {
    try {
      open.close();
    } catch (IOException e) {
      log.debug("Can't close {}", open, e);
    }
  }
}
