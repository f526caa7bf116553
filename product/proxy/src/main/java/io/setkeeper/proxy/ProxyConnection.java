package io.setkeeper.proxy;

import java.io.IOException;
import java.net.ProtocolException;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A client's connection through a proxy to its member, in both directions. */
record ProxyConnection(
    MemberAddress to, ByteConnection client, ByteConnection member, UnaryOperator<String> outside) {
  private static final Logger LOG = LoggerFactory.getLogger(ProxyConnection.class);

  /** Blocks until both directions have ended, then closes both connections. */
  void run() throws InterruptedException {
    PendingHellos exchanges = new PendingHellos();
    MessageRewriter requests = new RequestRewriter(exchanges);
    MessageRewriter replies = new ReplyRewriter(exchanges, outside);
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
  private void pass(
      String sender, ByteConnection from, ByteConnection into, MessageRewriter editor) {
    boolean ended = false;
    try {
      new MessagePump(from.in(), into.out(), editor).run();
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
}
