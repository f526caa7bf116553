package io.setkeeper.keeper.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sidecar's HTTP server. It serves a few paths, and accepts any method. It also takes what
 * other processes of its pod post. A handler may block for as long as it needs.
 *
 * <p>Why strangers can neither exhaust the memory nor lock the real callers out, although nobody
 * authenticates. One limit for all connections would refuse the kubelet along with them. So a
 * connection is in one of three stages, each with its own limits, and has no thread in any:
 *
 * <ol>
 *   <li><b>The request is unfinished</b> ({@link SlowClients}). A real caller sends its request at
 *       once, so a new connection displaces the oldest one. It waits in the kernel's backlog until
 *       that one is 100 ms old, however fast strangers reconnect. Long requests displace only other
 *       long ones, and those of the kubelet and the restart probe are short.
 *   <li><b>It waits for the handler</b> ({@link PathQueue}). Each path has its own queue and one
 *       call at a time, which bounds the threads and the requests to the API server. No request is
 *       displaced here, because the kubelet does not repeat a preStop hook. A full queue refuses
 *       new requests, but has a place reserved for each of the first addresses that ever called.
 *       The kubelet's is among them, because it probes from the start. The restart probe shares its
 *       address with port forwarding, and may be refused. It then passes, and asks again within a
 *       second. While a restart is requested, the handler does not wait, so that queue drains.
 *   <li><b>The client has yet to read the answer</b> ({@link SlowClients} again). A short answer
 *       never gets here, because the kernel takes it at once.
 * </ol>
 *
 * <p>A stranger can take the place of the preStop hook only if it has the kubelet's address and
 * imitates its User-Agent, or has called from 64 addresses before the first probe. mongod then
 * receives SIGTERM early, as it does without a sidecar.
 */
public final class Endpoints implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Endpoints.class);

  private static final int LONGEST = 64 * 1024;
  private static final int RESERVATIONS = 64;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final InetAddress host;
  private final Map<String, PathQueue> answers = new HashMap<>();
  private final Map<String, PathQueue> receivers = new HashMap<>();
  private final Set<InetAddress> firstCallers = new HashSet<>();
  private final Acceptor acceptor;
  private final ExecutorService overflow = Executors.newVirtualThreadPerTaskExecutor();

  /** One thread is cheapest for a probe each second. While it is busy, virtual threads help. */
  private final ExecutorService worker =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().name("http-worker").daemon().factory(),
          (task, _) -> overflow.execute(task));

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
    this(address, answers, receivers, TIMEOUT);
  }

  /**
   * @param timeout the time in which a client must send its request, and then read the answer
   */
  Endpoints(
      InetSocketAddress address,
      Map<String, Answer> answers,
      Map<String, Receiver> receivers,
      Duration timeout)
      throws IOException {
    this.host = address.getAddress();
    this.acceptor = new Acceptor(address, timeout, this::route);
    answers.forEach((path, it) -> this.answers.put(path, queue(_ -> guarded(path, it))));
    receivers.forEach((path, it) ->
        this.receivers.put(path, queue(body -> guarded(path, () -> it.receive(body)))));
    acceptor.start();
  }

  private PathQueue queue(Receiver handler) {
    return new PathQueue(handler, worker, acceptor);
  }

  /** The address that the server listens on. */
  public InetSocketAddress address() {
    return acceptor.address();
  }

  /** Stops the server at once. Requests that are still waiting get no answer. */
  @Override
  public void close() {
    acceptor.close();
    worker.shutdownNow();
    overflow.shutdownNow();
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

  private void route(Exchange exchange) {
    String path = exchange.head().path();
    PathQueue receiver = receivers.get(path);
    PathQueue answer = answers.get(path);
    if (receiver != null) {
      receive(exchange, receiver);
    } else if (answer != null) {
      answer.add(exchange, "", hasReservation(exchange.from()));
    } else {
      exchange.respond(
          EndpointResponse.text(
              404, "not found: " + path + "; paths: " + String.join(" ", answers.keySet())));
    }
  }

  private boolean hasReservation(InetAddress caller) {
    if (firstCallers.size() < RESERVATIONS) {
      firstCallers.add(caller);
    }
    return firstCallers.contains(caller);
  }

  private void receive(Exchange exchange, PathQueue receiver) {
    RequestHead head = exchange.head();
    if (!isOfThisPod(host, exchange.from(), exchange.to())) {
      exchange.respond(EndpointResponse.text(403, "only processes of this pod may post here"));
    } else if (!head.method().equals("POST")) {
      exchange.respond(EndpointResponse.text(405, "only POST is allowed here"));
    } else if (head.bodyLength().isEmpty()) {
      exchange.respond(
          EndpointResponse.text(411, "send the body with a Content-Length, not in chunks"));
    } else if (head.bodyLength().getAsInt() > LONGEST) {
      exchange.respond(EndpointResponse.refused("more than %d bytes".formatted(LONGEST)));
    } else {
      exchange
          .body(head.bodyLength().getAsInt())
          .ifPresent(body -> receiver.add(exchange, body, false));
    }
  }

  /** A deeply nested body can overflow a parser's stack, and must not block its path for good. */
  private static EndpointResponse guarded(String path, Answer answer) {
    try {
      return answer.answer();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return EndpointResponse.unavailable("the sidecar is shutting down");
    } catch (RuntimeException | StackOverflowError e) {
      log.error("Unexpected error while answering {}", path, e);
      return EndpointResponse.text(500, "unexpected error in the sidecar");
    }
  }
}
