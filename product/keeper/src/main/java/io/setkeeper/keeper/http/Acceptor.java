package io.setkeeper.keeper.http;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A listening socket, and the one thread that reads and writes all its connections. That thread
 * never blocks on a client, and runs no handler. {@link Endpoints} explains the limits.
 */
final class Acceptor implements Executor, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Acceptor.class);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  static final int MOST_UNFINISHED = 1024;
  static final int MOST_ANSWERED = 128;

  /** The time for which no new connection displaces an unfinished request. */
  private static final Duration PROTECTED = Duration.ofMillis(100);

  private static final int BACKLOG = 4096;
  private static final int ACCEPTS_IN_A_ROW = 32;

  /** The kernel's buffers count against the container's memory limit. */
  private static final int SOCKET_BUFFER = 64 * 1024;

  private final Selector selector = Selector.open();
  private final ServerSocketChannel socket = ServerSocketChannel.open();
  private final SelectionKey accepting;
  private final InetSocketAddress address;
  private final SlowClients unfinished;
  private final SlowClients answered;
  private final Consumer<Exchange> router;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final ByteBuffer buffer = ByteBuffer.allocate(16 * 1024);
  private final Thread thread = Thread.ofPlatform().name("http").daemon().unstarted(this::run);
  private long retryNanos = System.nanoTime();
  private volatile boolean isClosed;

  /**
   * Binds the address. Connections wait until {@link #start}.
   *
   * @param timeout the time in which a client must send its request, and then read the answer
   * @param router is called whenever more has arrived of a request whose head is complete
   * @throws IOException if it can't listen on the address
   */
  Acceptor(InetSocketAddress address, Duration timeout, Consumer<Exchange> router)
      throws IOException {
    this.router = router;
    this.unfinished = new SlowClients(MOST_UNFINISHED, timeout);
    this.answered = new SlowClients(MOST_ANSWERED, timeout);
    try {
      socket.setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BUFFER);
      socket.socket().bind(address, BACKLOG);
      this.accepting = socket.configureBlocking(false).register(selector, 0);
      this.address = new InetSocketAddress(address.getAddress(), socket.socket().getLocalPort());
    } catch (IOException e) {
      closeQuietly(socket);
      closeQuietly(selector);
      throw e;
    }
  }

  void start() {
    thread.start();
  }

  InetSocketAddress address() {
    return address;
  }

  /** Runs a task on the thread that owns the connections. It must not block. */
  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    selector.wakeup();
  }

  private void run() {
    while (!isClosed) {
      try {
        awaitEvents();
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
          task.run();
        }
        serveReady();
        if (selector.selectedKeys().contains(accepting)) {
          accept();
        }
      } catch (IOException e) {
        log.warn("Can't accept a connection on {}: {}", address, e.getMessage());
        retryNanos = System.nanoTime() + RETRY_INTERVAL.toNanos();
      } catch (RuntimeException e) {
        log.error("Unexpected error in the HTTP server", e);
      }
    }
    selector.keys().forEach(key -> closeQuietly(key.channel()));
    closeQuietly(selector);
  }

  private void awaitEvents() throws IOException {
    long next = Math.min(unfinished.closeOverdue(), answered.closeOverdue());
    long pause = nanosUntilAccept();
    accepting.interestOps(pause > 0 ? 0 : SelectionKey.OP_ACCEPT);
    selector.selectedKeys().clear();
    selector.select(TimeUnit.NANOSECONDS.toMillis(pause > 0 ? Math.min(pause, next) : next) + 1);
  }

  private long nanosUntilAccept() {
    return Math.max(retryNanos - System.nanoTime(), unfinished.nanosUntilRoom(PROTECTED));
  }

  private void serveReady() {
    for (SelectionKey key : selector.selectedKeys()) {
      if (key.isValid() && key.attachment() instanceof Exchange exchange) {
        exchange.proceed(buffer, router);
      }
    }
  }

  private void accept() throws IOException {
    for (int i = 0; i < ACCEPTS_IN_A_ROW && nanosUntilAccept() <= 0; i++) {
      SocketChannel connection = socket.accept();
      if (connection == null) {
        return;
      }
      try {
        connection.setOption(StandardSocketOptions.SO_SNDBUF, SOCKET_BUFFER);
        SelectionKey key =
            connection.configureBlocking(false).register(selector, SelectionKey.OP_READ);
        Exchange exchange = new Exchange(key, unfinished, answered);
        key.attach(exchange);
        exchange.proceed(buffer, router);
      } catch (IOException _) {
        closeQuietly(connection);
      }
    }
  }

  /** Frees the address, and closes all connections. */
  @Override
  public void close() {
    isClosed = true;
    selector.wakeup();
    boolean isInterrupted = Thread.interrupted();
    try {
      thread.join();
    } catch (InterruptedException _) {
      isInterrupted = true;
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  static void closeQuietly(Closeable open) {
    try {
      open.close();
    } catch (IOException e) {
      log.debug("Can't close {}", open, e);
    }
  }
}
