package io.setkeeper.keeper.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sidecar's HTTP server. It serves a few paths, and accepts any method. It also takes what
 * other processes of its pod post. Each request has a thread to itself, which may block for as long
 * as it needs.
 */
public final class Endpoints implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Endpoints.class);

  private static final int LONGEST = 64 * 1024;

  private final InetAddress host;
  private final Map<String, Answer> answers;
  private final Map<String, Receiver> receivers;
  private final Acceptor acceptor;

  /** The handler of one path. */
  @FunctionalInterface
  public interface Answer {
    EndpointResponse answer() throws InterruptedException;
  }

  /** The receiver of what another process of this pod posts to a path. */
  @FunctionalInterface
  public interface Receiver {
    EndpointResponse receive(String text);
  }

  /**
   * Starts to listen.
   *
   * @param answers the handlers by path
   * @param receivers the receivers by path
   * @throws IOException if the server can't listen on the address
   */
  public Endpoints(
      InetSocketAddress address, Map<String, Answer> answers, Map<String, Receiver> receivers)
      throws IOException {
    this.host = address.getAddress();
    this.answers = answers;
    this.receivers = receivers;
    this.acceptor = new Acceptor(address, this::serve);
  }

  /** The address that the server listens on. */
  public InetSocketAddress address() {
    return acceptor.address();
  }

  /** Stops the server at once. Requests that are still waiting get no answer. */
  @Override
  public void close() {
    acceptor.close();
  }

  /**
   * Whether a process of this pod has opened a connection. It calls a loopback address if the
   * server listens there. The proxy of a service mesh calls the pod's address for others: from
   * loopback, or from that same address.
   *
   * @param listens the server's address
   */
  static boolean isOfThisPod(InetAddress listens, InetAddress from, InetAddress to) {
    return (from.isLoopbackAddress() && to.isLoopbackAddress())
        || (!listens.isAnyLocalAddress() && from.equals(to));
  }

  private void serve(Socket connection) throws IOException {
    Exchange exchange = new Exchange(connection);
    try {
      RequestHead head = exchange.readHead();
      Receiver receiver = receivers.get(head.path());
      exchange.respond(
          receiver == null ? answer(head.path()) : receive(connection, exchange, head, receiver));
    } catch (ProtocolException e) {
      exchange.respond(EndpointResponse.refused(String.valueOf(e.getMessage())));
    }
  }

  private EndpointResponse receive(
      Socket connection, Exchange exchange, RequestHead head, Receiver receiver)
      throws IOException {
    if (!isOfThisPod(host, connection.getInetAddress(), connection.getLocalAddress())) {
      return EndpointResponse.text(403, "only processes of this pod may post here");
    }
    if (!head.method().equals("POST")) {
      return EndpointResponse.text(405, "only POST is allowed here");
    }
    if (head.bodyLength().isEmpty()) {
      return EndpointResponse.text(411, "send the body with a Content-Length, not in chunks");
    }
    int length = head.bodyLength().getAsInt();
    if (length > LONGEST) {
      return EndpointResponse.refused("more than %d bytes".formatted(LONGEST));
    }
    String body = exchange.readBody(length);
    return guarded(head.path(), () -> receiver.receive(body));
  }

  private EndpointResponse answer(String path) {
    Answer answer = answers.get(path);
    if (answer == null) {
      return EndpointResponse.text(
          404, "not found: " + path + "; paths: " + String.join(" ", answers.keySet()));
    }
    return guarded(path, answer);
  }

  private static EndpointResponse guarded(String path, Answer answer) {
    try {
      return answer.answer();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return EndpointResponse.unavailable("the sidecar is shutting down");
    } catch (RuntimeException e) {
      log.error("Unexpected error while answering {}", path, e);
      return EndpointResponse.text(500, "unexpected error in the sidecar");
    }
  }
}
