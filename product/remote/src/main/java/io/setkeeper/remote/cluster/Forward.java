package io.setkeeper.remote.cluster;

import io.fabric8.kubernetes.client.PortForward;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.setkeeper.system.ConnectionLimit;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A port on 127.0.0.1 that forwards to a pod's port. Each connection has its own WebSocket to the
 * API server.
 *
 * <p>fabric8 has such a listener too. But its connections to the pod outlive those to the port for
 * as long as the pod lives, and it keeps every one of them in memory.
 */
final class Forward implements AutoCloseable {
  /** Enough for a driver's first message, so that it is not split. */
  private static final int FIRST_BYTES = 2048;

  static final int MOST_CLIENTS = 1024;
  private static final Duration FIRST_BYTE = Duration.ofSeconds(30);

  private final PodResource pod;
  private final int podPort;
  private final ServerSocketChannel listener;
  private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
  private final ConnectionLimit limit = new ConnectionLimit(MOST_CLIENTS, FIRST_BYTE);
  private volatile Optional<Throwable> lastFailure = Optional.empty();

  private Forward(PodResource pod, int podPort, ServerSocketChannel listener) {
    this.pod = pod;
    this.podPort = podPort;
    this.listener = listener;
  }

  /** Listens on a free port. The pod is contacted when a client sends its first byte. */
  static Forward open(PodResource pod, int podPort) throws IOException {
    ServerSocketChannel listener = ServerSocketChannel.open();
    listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), MOST_CLIENTS);
    Forward forward = new Forward(pod, podPort, listener);
    Thread.ofVirtual().name("forward-" + listener.socket().getLocalPort()).start(forward::accept);
    return forward;
  }

  InetSocketAddress address() {
    return (InetSocketAddress) listener.socket().getLocalSocketAddress();
  }

  /** The error of the last connection that failed. An answer of the pod clears it. */
  Optional<Throwable> failure() {
    removeClosed();
    return lastFailure;
  }

  private void accept() {
    while (listener.isOpen()) {
      try {
        SocketChannel client = listener.accept();
        removeClosed();
        limit.admit(client).ifPresent(slot -> start(new Connection(client, slot)));
      } catch (IOException e) {
        failed(e);
      }
    }
  }

  private void start(Connection connection) {
    connections.add(connection);
    Thread.ofVirtual().start(() -> forward(connection));
  }

  /** A client that only checks the port sends nothing, and is not worth a TLS handshake. */
  private void forward(Connection connection) {
    try {
      if (listener.isOpen() && connection.awaitFirstByte()) {
        connection.slot.establish();
        connection.handle =
            Optional.of(pod.portForward(podPort, connection, answers(connection.client)));
      }
    } catch (RuntimeException e) {
      failed(e);
    }
    if (connection.handle.isEmpty() || !listener.isOpen() || connection.ended) {
      connection.end();
    }
  }

  private void failed(Exception e) {
    if (listener.isOpen()) {
      lastFailure = Optional.of(e);
    }
  }

  /**
   * The channel for the pod's answers. A pod that answers works, so an earlier error is cleared.
   */
  private WritableByteChannel answers(SocketChannel client) {
    return new WritableByteChannel() {
      @Override
      public int write(ByteBuffer buffer) throws IOException {
        lastFailure = Optional.empty();
        return client.write(buffer);
      }

      @Override
      public boolean isOpen() {
        return client.isOpen();
      }

      @Override
      public void close() throws IOException {
        client.close();
      }
    };
  }

  private void removeClosed() {
    connections.removeIf(connection -> {
      connection.failure().ifPresent(failure -> lastFailure = Optional.of(failure));
      boolean isClosed = !connection.isAlive();
      if (isClosed) {
        connection.slot.close();
      }
      return isClosed;
    });
  }

  @Override
  public void close() throws IOException {
    listener.close();
    connections.forEach(Connection::end);
  }

  /** A client's connection, as the channel of what the client sends. */
  private static final class Connection implements ReadableByteChannel {
    private final SocketChannel client;
    private final ConnectionLimit.Slot slot;
    private final ByteBuffer first = ByteBuffer.allocate(FIRST_BYTES);
    private volatile boolean ended;
    private volatile Optional<PortForward> handle = Optional.empty();

    Connection(SocketChannel client, ConnectionLimit.Slot slot) {
      this.client = client;
      this.slot = slot;
    }

    /** Returns false if the client leaves without one. */
    boolean awaitFirstByte() {
      try {
        client.setOption(StandardSocketOptions.TCP_NODELAY, true);
        client.read(first);
        return first.flip().hasRemaining();
      } catch (IOException left) {
        return false;
      }
    }

    /**
     * Reads what the client sends. A WebSocket can't be half closed, so both directions end when
     * the client's does.
     */
    @Override
    public int read(ByteBuffer buffer) throws IOException {
      if (first.hasRemaining()) {
        byte[] bytes = new byte[Math.min(first.remaining(), buffer.remaining())];
        first.get(bytes);
        buffer.put(bytes);
        return bytes.length;
      }
      int got = client.read(buffer);
      if (got < 0) {
        end();
      }
      return got;
    }

    boolean isAlive() {
      return handle.map(PortForward::isAlive).orElse(!ended);
    }

    Optional<Throwable> failure() {
      return handle.stream()
          .flatMap(forward ->
              Stream.of(forward.getServerThrowables(), forward.getClientThrowables())
                  .flatMap(java.util.Collection::stream))
          .findFirst();
    }

    void end() {
      ended = true;
      try {
        if (handle.isPresent()) {
          handle.get().close();
        }
        client.close();
      } catch (IOException alreadyGone) {
        // The connection was to be closed anyway.
      }
    }

    @Override
    public boolean isOpen() {
      return client.isOpen();
    }

    @Override
    public void close() throws IOException {
      client.close();
    }
  }
}
