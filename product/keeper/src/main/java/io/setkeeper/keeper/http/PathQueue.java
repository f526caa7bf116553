package io.setkeeper.keeper.http;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;

/**
 * The complete requests for one path, which wait for its handler. The handler runs once at a time,
 * and requests with the same body share a call. A request never gets the answer of a call that has
 * begun before it arrived, because that could be outdated.
 *
 * <p>Only the thread of the {@link Acceptor} uses this class. {@link Endpoints} explains the
 * limits.
 */
final class PathQueue {
  static final int MOST_WAITING = 256;
  private static final int MOST_BODY_CHARACTERS = 128 * 1024;

  /** Up to this length of the queue, a client may close its own direction while it waits. */
  private static final int SHORT = 16;

  private static final EndpointResponse FULL =
      EndpointResponse.unavailable("too many requests are waiting for this path");

  private record Request(String body, InetAddress from, boolean namesKubelet) {
    boolean hasCallerOf(Request other) {
      return from.equals(other.from) && namesKubelet == other.namesKubelet;
    }
  }

  private final Endpoints.Receiver handler;
  private final Executor workers;
  private final Executor acceptor;
  private final Map<Exchange, Request> waiting = new LinkedHashMap<>();
  private boolean isCalling;

  /**
   * @param handler may block, and does not throw
   */
  PathQueue(Endpoints.Receiver handler, Executor workers, Executor acceptor) {
    this.handler = handler;
    this.workers = workers;
    this.acceptor = acceptor;
  }

  /**
   * Queues a request, or refuses it.
   *
   * @param hasReservation whether its caller may add one request to a full queue
   */
  void add(Exchange exchange, String body, boolean hasReservation) {
    Request request = new Request(body, exchange.from(), exchange.head().namesKubelet());
    if (!fits(request, hasReservation)) {
      exchange.respond(FULL);
      return;
    }
    waiting.put(exchange, request);
    exchange.awaitAnswer(() -> hungUp(exchange));
    if (!isCalling) {
      call();
    }
  }

  private boolean fits(Request request, boolean hasReservation) {
    if (!request.body().isEmpty()
        && request.body().length() + bodyCharacters() > MOST_BODY_CHARACTERS) {
      return false;
    }
    return waiting.size() < MOST_WAITING
        || (hasReservation && waiting.values().stream().noneMatch(request::hasCallerOf));
  }

  private int bodyCharacters() {
    return waiting.values().stream().mapToInt(it -> it.body().length()).sum();
  }

  private void hungUp(Exchange exchange) {
    if (waiting.size() > SHORT || !exchange.isOpen()) {
      waiting.remove(exchange);
      exchange.abort();
    }
  }

  /** Answers the requests that are waiting now, and then those that have arrived meanwhile. */
  private void call() {
    isCalling = !waiting.isEmpty();
    if (!isCalling) {
      return;
    }
    Map<String, List<Exchange>> byBody = new LinkedHashMap<>();
    waiting.forEach(
        (exchange, it) -> byBody.computeIfAbsent(it.body(), _ -> new ArrayList<>()).add(exchange));
    workers.execute(() -> {
      try {
        for (Map.Entry<String, List<Exchange>> group : byBody.entrySet()) {
          callFor(group.getKey(), group.getValue());
        }
        acceptor.execute(this::call);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt(); // the server is closed
      }
    });
  }

  /** Runs on a worker. It waits for the delivery of a long answer, so that those can't pile up. */
  private void callFor(String body, List<Exchange> exchanges) throws InterruptedException {
    EndpointResponse.Encoded response = handler.receive(body).encoded();
    acceptor.execute(() -> answer(exchanges, response));
    if (response.isLong()) {
      CountDownLatch delivered = new CountDownLatch(1);
      acceptor.execute(delivered::countDown);
      delivered.await();
    }
  }

  private void answer(List<Exchange> exchanges, EndpointResponse.Encoded response) {
    for (Exchange exchange : exchanges) {
      waiting.remove(exchange);
      exchange.respond(response);
    }
  }
}
