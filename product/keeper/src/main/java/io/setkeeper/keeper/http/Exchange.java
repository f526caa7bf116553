package io.setkeeper.keeper.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One HTTP/1 request and its response. The connection serves no second request, so no byte of a
 * body can be taken for one. No method blocks, and only the thread of the {@link Acceptor} calls
 * them.
 */
final class Exchange {
  private static final Logger log = LoggerFactory.getLogger(Exchange.class);
  private static final String END_OF_HEAD = "\r\n\r\n";
  private static final int LONGEST_HEAD = 32 * 1024;

  private enum Stage {
    UNFINISHED,
    WAITING,
    ANSWERED
  }

  private final SelectionKey key;
  private final SocketChannel connection;
  private final InetAddress from;
  private final SlowClients unfinished;
  private final SlowClients answered;

  /** What has arrived and is not consumed yet, with one character for each byte. */
  private final StringBuilder received = new StringBuilder(0);

  private Stage stage = Stage.UNFINISHED;
  private @Nullable RequestHead head;
  private @Nullable ByteBuffer unsent;
  private Runnable onHangUp = () -> {};
  private boolean isRead;
  private boolean isLong;
  private boolean omitsBody;

  Exchange(SelectionKey key, SlowClients unfinished, SlowClients answered) throws IOException {
    this.key = key;
    this.connection = (SocketChannel) key.channel();
    this.from = ((InetSocketAddress) connection.getRemoteAddress()).getAddress();
    this.unfinished = unfinished;
    this.answered = answered;
  }

  /** The client's address. */
  InetAddress from() {
    return from;
  }

  /** The address that the client has called. */
  InetAddress to() {
    return connection.socket().getLocalAddress();
  }

  boolean isOpen() {
    return connection.isOpen();
  }

  /** The head, for the router. It is dropped when the request is queued or answered. */
  RequestHead head() {
    return Objects.requireNonNull(head);
  }

  /** The body of this many bytes; empty until it has arrived. */
  Optional<String> body(int length) {
    isRead = received.length() >= length;
    return isRead
        ? Optional.of(new String(received.substring(0, length).getBytes(ISO_8859_1), UTF_8))
        : Optional.empty();
  }

  /** Writes and reads what the connection allows now. */
  void proceed(ByteBuffer buffer, Consumer<Exchange> router) {
    try {
      send();
      int count = connection.isOpen() ? connection.read(buffer.clear()) : 0;
      if (count < 0) {
        hungUp();
      } else if (stage == Stage.UNFINISHED) {
        receive(new String(buffer.array(), buffer.arrayOffset(), count, ISO_8859_1), router);
      }
    } catch (ProtocolException e) {
      respond(EndpointResponse.refused(String.valueOf(e.getMessage())));
    } catch (IOException e) {
      fail(e);
    }
  }

  private void receive(String more, Consumer<Exchange> router) throws ProtocolException {
    int searched = Math.max(0, received.length() - END_OF_HEAD.length());
    received.append(more);
    if (head == null) {
      parseHead(received.indexOf(END_OF_HEAD, searched));
    }
    if (head != null) {
      router.accept(this);
    }
    if (stage == Stage.UNFINISHED) {
      unfinished.hold(this, received.capacity());
    }
  }

  private void parseHead(int end) throws ProtocolException {
    if ((end < 0 ? received.length() : end) >= LONGEST_HEAD) {
      throw new ProtocolException("the headers have more than %d bytes".formatted(LONGEST_HEAD));
    }
    if (end >= 0) {
      head = RequestHead.parse(received.substring(0, end + END_OF_HEAD.length()));
      received.delete(0, end + END_OF_HEAD.length());
      isRead = !head.hasBody();
      omitsBody = head.method().equals("HEAD");
    }
  }

  /** A client that has only closed its own direction still waits for the answer. */
  private void hungUp() {
    key.interestOpsAnd(~SelectionKey.OP_READ);
    isRead = true;
    if (stage == Stage.WAITING) {
      onHangUp.run();
    } else if (stage == Stage.UNFINISHED || (unsent == null && !isLong)) {
      close();
    }
  }

  /**
   * Marks the request as complete. It no longer counts as unfinished.
   *
   * @param onHangUp runs if the client closes the connection before it has an answer
   */
  void awaitAnswer(Runnable onHangUp) {
    this.onHangUp = onHangUp;
    enter(Stage.WAITING);
  }

  void respond(EndpointResponse response) {
    respond(response.encoded());
  }

  /** Sends a response, which several exchanges may share. */
  void respond(EndpointResponse.Encoded response) {
    if (!connection.isOpen()) {
      return;
    }
    enter(Stage.ANSWERED);
    unsent = response.message(omitsBody);
    isLong = response.isLong();
    try {
      send();
    } catch (IOException e) {
      fail(e);
    }
  }

  private void send() throws IOException {
    if (unsent == null) {
      return;
    }
    connection.write(unsent);
    if (unsent.hasRemaining()) {
      key.interestOpsOr(SelectionKey.OP_WRITE);
      answered.hold(this, unsent.capacity());
      return;
    }
    unsent = null;
    if (isRead && !isLong) {
      close();
      return;
    }
    // To close with unread bytes would reset the connection, and the client could lose the answer.
    // And the kernel would keep a long answer for minutes, if the client does not read it.
    key.interestOpsAnd(~SelectionKey.OP_WRITE);
    connection.shutdownOutput();
    answered.hold(this, 0);
  }

  private void enter(Stage next) {
    stage = next;
    unfinished.remove(this);
    head = null;
    received.setLength(0);
    received.trimToSize();
  }

  private void fail(IOException e) {
    log.debug("A connection from {} has ended: {}", from, e.toString());
    close();
    if (stage == Stage.WAITING) {
      onHangUp.run();
    }
  }

  /** Resets the connection, which also frees the kernel's buffers. */
  void abort() {
    try {
      connection.setOption(StandardSocketOptions.SO_LINGER, 0);
    } catch (IOException e) {
      log.debug("A connection from {} can't be reset: {}", from, e.toString());
    }
    close();
  }

  private void close() {
    unfinished.remove(this);
    answered.remove(this);
    key.attach(null); // the selector keeps the key until its next round
    Acceptor.closeQuietly(connection);
  }
}
