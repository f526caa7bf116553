package io.setkeeper.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Many clients of a test's own server on loopback. Each sends a text, and stays connected. */
public final class Strangers implements AutoCloseable {
  private final InetSocketAddress server;
  private final byte[] text;
  private final int addresses;
  private final List<SocketChannel> connections = new ArrayList<>();
  private final ByteBuffer ignored = ByteBuffer.allocateDirect(64 * 1024);
  private final AtomicInteger reconnects = new AtomicInteger();
  private final Thread reconnecting = Thread.ofPlatform().daemon().unstarted(this::reconnect);
  private volatile boolean isClosed;

  /** Connects them from 127.0.0.1. They read nothing. */
  public Strangers(int port, int count, String text) {
    this(port, count, text, 1);
  }

  /** Connects them from this many loopback addresses, of which 127.0.0.1 is the first. */
  public Strangers(int port, int count, String text, int addresses) {
    this.server = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    this.text = text.getBytes(ISO_8859_1);
    this.addresses = addresses;
    for (int i = 0; i < count; i++) {
      connections.add(connect(i));
    }
  }

  /** From now on, each client reads its answer, and returns when its connection is closed. */
  public Strangers reconnecting() {
    reconnecting.start();
    return this;
  }

  /** How often a client has returned. */
  public int reconnects() {
    return reconnects.get();
  }

  /** The number of connections that the server has not closed. This reads their answers. */
  public long open() {
    return connections.stream().filter(this::isOpen).count();
  }

  private SocketChannel connect(int client) {
    int n = client % addresses;
    try {
      SocketChannel connection = SocketChannel.open();
      connection.setOption(StandardSocketOptions.SO_LINGER, 0); // no port stays in TIME_WAIT
      connection.setOption(StandardSocketOptions.SO_RCVBUF, 4096);
      if (n > 0) {
        connection.bind(new InetSocketAddress("127.0.%d.%d".formatted(n / 250, n % 250 + 1), 0));
      }
      try {
        connection.connect(server);
        connection.configureBlocking(false);
        connection.write(ByteBuffer.wrap(text));
      } catch (IOException _) {
        connection.close();
      }
      return connection;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean isOpen(SocketChannel connection) {
    try {
      int count;
      do {
        count = connection.read(ignored.clear());
      } while (count > 0);
      return count == 0;
    } catch (IOException _) {
      return false;
    }
  }

  private void reconnect() {
    for (int i = 0; !isClosed; i = (i + 1) % connections.size()) {
      if (!isOpen(connections.get(i))) {
        close(connections.get(i));
        connections.set(i, connect(i));
        reconnects.incrementAndGet();
      }
    }
  }

  @Override
  public void close() {
    isClosed = true;
    try {
      reconnecting.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    connections.forEach(Strangers::close);
  }

  private static void close(SocketChannel connection) {
    try {
      connection.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
