package io.setkeeper.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A client's connection through a proxy to its member, in both directions. */
record ProxyConnection(
    MemberAddress to, ByteConnection client, ByteConnection member, UnaryOperator<String> outside) {
  private static final Logger LOG = LoggerFactory.getLogger(ProxyConnection.class);

  /**
   * Blocks until both directions have ended, then closes both connections.
   *
   * @param onRequest runs whenever a valid message of the client begins
   */
  void run(Runnable onRequest) throws InterruptedException {
    PendingHellos exchanges = new PendingHellos();
    MessageRewriter requests = new RequestRewriter(exchanges, onRequest);
    MessageRewriter replies = new ReplyRewriter(exchanges, outside);
    relay(
        (in, out) -> new MessagePump(in, out, requests).run(),
        (in, out) -> new MessagePump(in, out, replies).run());
  }

  /** Does the same without reading the messages. */
  void runUnchanged() throws InterruptedException {
    relay(InputStream::transferTo, InputStream::transferTo);
  }

  private interface Pump {
    void run(InputStream in, OutputStream out) throws IOException;
  }

  private void relay(Pump requests, Pump replies) throws InterruptedException {
    try {
      Thread back =
          Thread.ofVirtual()
              .name("proxy-replies-" + to)
              .start(() -> pass("member", member, client, replies));
      pass("client", client, member, requests);
      back.join();
    } finally {
      close();
    }
  }

  void close() {
    closeQuietly(client);
    closeQuietly(member);
  }

  /**
   * Copies one direction. If its input ends, that end is passed on and the other direction
   * continues. If it fails, both directions are closed.
   */
  private void pass(String sender, ByteConnection from, ByteConnection into, Pump pump) {
    boolean ended = false;
    try {
      pump.run(from.in(), into.out());
      into.endOutput();
      ended = true;
    } catch (ProtocolException e) {
      LOG.warn("Proxy for {}: closed a connection, the {} sent {}", to, sender, e.getMessage());
    } catch (IOException e) {
      LOG.debug("Proxy for {}: the {}'s connection closed: {}", to, sender, e.getMessage());
    } finally {
      if (!ended) {
        close();
      }
    }
  }

  static void closeQuietly(ByteConnection connection) {
    try {
      connection.close();
    } catch (IOException e) {
      LOG.debug("Cannot close a connection: {}", e.getMessage());
    }
  }

  /**
   * A loop that copies the messages of one direction of a connection. Messages that the rewriter
   * does not ask for are copied as they arrive, whatever their size, through a buffer of 16 KiB.
   */
  record MessagePump(InputStream in, OutputStream out, MessageRewriter editor) {
    private static final int BUFFER = 16 * 1024;

    /**
     * Runs until the input ends. An incomplete last message is passed on too.
     *
     * @throws java.net.ProtocolException if a message is compressed or is not MongoDB's protocol
     * @throws IOException if either side has closed its connection
     */
    void run() throws IOException {
      byte[] buffer = new byte[BUFFER];
      boolean more = true;
      while (more) {
        int got = in.readNBytes(buffer, 0, MessageHeader.SIZE);
        if (got < MessageHeader.SIZE) {
          send(buffer, got);
          return;
        }
        MessageHeader header = MessageHeader.read(buffer);
        header.check();
        more = editor.wants(header) ? edit(header, buffer) : copy(header, buffer);
      }
    }

    private boolean edit(MessageHeader header, byte[] start) throws IOException {
      byte[] message = Arrays.copyOf(start, header.length());
      int rest = header.length() - MessageHeader.SIZE;
      int got = in.readNBytes(message, MessageHeader.SIZE, rest);
      if (got < rest) {
        send(message, MessageHeader.SIZE + got);
        return false;
      }
      byte[] edited = editor.edit(new Message(message)).bytes();
      send(edited, edited.length);
      return true;
    }

    /**
     * Copies a message. The header is sent together with the first bytes after it, not in a packet
     * of its own.
     */
    private boolean copy(MessageHeader header, byte[] buffer) throws IOException {
      int filled = MessageHeader.SIZE;
      int rest = header.length() - filled;
      while (rest > 0) {
        int got = in.read(buffer, filled, Math.min(rest, buffer.length - filled));
        send(buffer, filled + Math.max(got, 0));
        if (got < 0) {
          return false;
        }
        rest -= got;
        filled = 0;
      }
      if (filled > 0) {
        send(buffer, filled);
      }
      return true;
    }

    private void send(byte[] bytes, int length) throws IOException {
      if (length > 0) {
        out.write(bytes, 0, length);
        out.flush();
      }
    }
  }
}
