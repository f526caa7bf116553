package io.setkeeper.testkit;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.setkeeper.testkit.kubernetes.ApiRequest;
import io.setkeeper.testkit.kubernetes.ApiResponse;
import io.setkeeper.testkit.kubernetes.FakeObjects;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;

/**
 * The fake API server of all tests. A request gets its prepared answer, or else that of the {@link
 * FakeObjects} if the server is {@link #storing}, or else 404. Requests are handled one at a time.
 *
 * <p>A test names a request by method and path, as in {@code GET /api/v1/namespaces/shop/pods}, or
 * by verb and resource, as in {@code list pods}.
 */
public final class FakeApi implements AutoCloseable {
  /**
   * For {@link #failNext}: the request is executed, but the connection closes without a response.
   */
  public static final int LOST = 0;

  private static final String BOOKMARK =
      """
      {"type": "BOOKMARK", "object": {"apiVersion": "v1", "kind": "Any", "metadata": {"resourceVersion": "1"}}}
      """;

  private final FakeObjects objects = new FakeObjects();
  private final Queue<Integer> failures = new ConcurrentLinkedQueue<>();
  private final Map<String, HttpHandler> answers = new ConcurrentHashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<String> permissions = new CopyOnWriteArrayList<>();

  /** The open watches, each with the version up to which it has got the events. */
  private final Map<HttpExchange, Integer> watches = new ConcurrentHashMap<>();

  private volatile HttpServer server;
  private volatile boolean isStoring;
  private volatile BiConsumer<String, String> reaction = (_, _) -> {};

  static {
    // Headers and body are separate writes, so Nagle's algorithm would delay each answer.
    System.setProperty("sun.net.httpserver.nodelay", "true");
  }

  /** Starts the server on a free port. */
  public FakeApi() throws IOException {
    server = listen(0);
  }

  /** Starts a server that is {@link #storing}. */
  public static FakeApi withStore() {
    try {
      return new FakeApi().storing();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts a closed server again, on the same port. */
  public void restart() {
    try {
      server = listen(port());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private HttpServer listen(int port) throws IOException {
    HttpServer started =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    started.createContext("/", this::answer);
    started.start();
    return started;
  }

  public int port() {
    return server.getAddress().getPort();
  }

  /** Makes the server store objects, for all requests without a prepared answer. */
  public FakeApi storing() {
    isStoring = true;
    return this;
  }

  /** Stores an object at a path, in place of an earlier one. */
  public FakeApi has(String path, String json) {
    objects.put(path, FakeObjects.parse(json));
    return this;
  }

  public FakeObjects objects() {
    return objects;
  }

  /** The paths of the stored objects. */
  public List<String> stored() {
    return objects.paths();
  }

  /** Answers the next requests with these status codes. A listener can fail its own request. */
  public void failNext(Integer... codes) {
    failures.addAll(List.of(codes));
  }

  /** Prepares the answer to a request. */
  public FakeApi with(String request, String json) {
    return with(request, new ApiResponse(200, json));
  }

  /** Does the same with any status code. */
  public FakeApi with(String request, ApiResponse response) {
    return handling(request, exchange -> send(exchange, response));
  }

  /** Prepares the answer to only the next request of this name. */
  public void once(String request, ApiResponse response) {
    handling(
        request,
        exchange -> {
          reset(request);
          send(exchange, response);
        });
  }

  /** Leaves the answer to a handler, which may stream it or keep the connection open. */
  public FakeApi handling(String request, HttpHandler handler) {
    answers.put(request, handler);
    return this;
  }

  /** Removes the prepared answer to a request. */
  public void reset(String request) {
    answers.remove(request);
  }

  /** Makes the server deny a request. */
  public FakeApi forbidding(String request, String message) {
    return with(request, ApiResponse.failure(403, "Forbidden", message));
  }

  /** Denies a verb on a resource to the ServiceAccount {@code mongo}, in the words of RBAC. */
  public FakeApi forbidding(String permission) {
    return forbidding(
        permission,
        permission.replaceFirst(
            "(.+) (.+)",
            "$2 is forbidden: User \"system:serviceaccount:default:mongo\" cannot $1 resource \"$2\""));
  }

  /**
   * Passes each request, with its query, and its body to a listener that may prepare the answer.
   */
  public FakeApi reacting(BiConsumer<String, String> listener) {
    reaction = listener;
    return this;
  }

  /** The requests so far, in order: method, path and body. */
  public List<String> requests() {
    return requests;
  }

  /** The same requests by verb and resource. */
  public List<String> permissions() {
    return permissions;
  }

  /** Ends the open watches. */
  public void closeWatches() {
    watches.keySet().forEach(HttpExchange::close);
  }

  /** A kubeconfig with the one context {@code prod}, whose namespace is {@code shop}. */
  public Path kubeconfig(Path directory) throws IOException {
    return kubeconfig(directory, port());
  }

  /** The same kubeconfig for any server on that port of 127.0.0.1. */
  public static Path kubeconfig(Path directory, int port) throws IOException {
    return Files.writeString(
        directory.resolve("kubeconfig"),
        """
        apiVersion: v1
        kind: Config
        current-context: prod
        clusters: [{name: c, cluster: {server: "http://127.0.0.1:%d"}}]
        users: [{name: ann, user: {token: t}}]
        contexts: [{name: prod, context: {cluster: c, user: ann, namespace: shop}}]
        """
            .formatted(port));
  }

  private void answer(HttpExchange exchange) throws IOException {
    String body =
        new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8).strip();
    ApiRequest request =
        new ApiRequest(exchange.getRequestMethod(), exchange.getRequestURI(), body);
    requests.add((request.names().getFirst() + " " + body).strip());
    permissions.add(request.permission());
    reaction.accept(request.method() + " " + request.uri(), body);
    Integer failure = failures.poll();
    Optional<HttpHandler> prepared =
        request.names().stream().map(answers::get).filter(Objects::nonNull).findFirst();
    if (failure != null && failure == LOST) {
      if (prepared.isEmpty()) {
        execute(request);
      }
      throw new IOException("the server closes the connection");
    } else if (failure != null) {
      send(exchange, ApiResponse.failure(failure, "Failure", "a fault"));
    } else if (prepared.isPresent()) {
      prepared.get().handle(exchange);
    } else if (isStoring && request.verb().equals("watch")) {
      watch(exchange, request);
    } else {
      send(exchange, execute(request));
    }
    watches.forEach((watch, since) -> stream(watch, "", since));
  }

  private ApiResponse execute(ApiRequest request) {
    return isStoring ? objects.execute(request) : ApiResponse.NOT_FOUND;
  }

  /**
   * Opens a watch. The WebSocket is refused, so that the client falls back to plain HTTP. The
   * client counts that connection as open from its first event, so it gets a bookmark.
   */
  private void watch(HttpExchange exchange, ApiRequest request) throws IOException {
    exchange.sendResponseHeaders(200, 0);
    if (exchange.getRequestHeaders().containsKey("Sec-WebSocket-Key")) {
      exchange.close();
      return;
    }
    stream(
        exchange, BOOKMARK, request.parameter("resourceVersion").map(Integer::parseInt).orElse(0));
  }

  private void stream(HttpExchange watch, String prefix, int since) {
    watches.put(watch, objects.listVersion());
    String events = prefix + objects.events(watch.getRequestURI().getPath(), since);
    try {
      watch.getResponseBody().write(events.getBytes(StandardCharsets.UTF_8));
      watch.getResponseBody().flush();
    } catch (IOException closed) {
      watches.remove(watch);
    }
  }

  private static void send(HttpExchange exchange, ApiResponse response) throws IOException {
    byte[] bytes = response.body().getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().add("Content-Type", "application/json");
    exchange.sendResponseHeaders(response.code(), bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
