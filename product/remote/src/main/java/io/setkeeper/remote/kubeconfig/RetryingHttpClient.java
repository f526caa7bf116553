package io.setkeeper.remote.kubeconfig;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.setkeeper.core.state.ExponentialBackoff;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.http.HttpConnectTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An HTTP client that repeats requests during an {@link ApiOutage}. Watches and port-forwards use
 * WebSockets, which reconnect by themselves.
 *
 * <p>The server may have executed a write whose response was lost. Patches and updates set absolute
 * values or name a {@code resourceVersion}, so they can be repeated. A repeated deletion succeeds
 * if the object is gone, and a repeated creation if the object exists with the requested content.
 */
record RetryingHttpClient(HttpClient client, ApiOutage outage) implements HttpClient {
  private static final ExponentialBackoff RETRY =
      new ExponentialBackoff(Duration.ofMillis(50), Duration.ofSeconds(2));

  /** A node answers these, and it can be down for days. */
  private static final Pattern ANSWERED_BY_NODE =
      Pattern.compile(".*/(pods|nodes)/[^/]+/(log|proxy/.*)");

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request, Class<T> type) {
    return send(request, it -> client.sendAsync(it, type));
  }

  @Override
  public CompletableFuture<HttpResponse<AsyncBody>> consumeBytes(
      HttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
    return send(request, it -> client.consumeBytes(it, consumer));
  }

  private <T> CompletableFuture<HttpResponse<T>> send(
      HttpRequest request, Function<HttpRequest, CompletableFuture<HttpResponse<T>>> once) {
    CompletableFuture<HttpResponse<T>> first = once.apply(request);
    if (!outage.isRiddenOut()) {
      return first;
    }
    CompletableFuture<HttpResponse<T>> result = new CompletableFuture<>();
    Thread.startVirtualThread(() -> {
      try {
        result.complete(untilAnswered(request, first, once));
      } catch (ExecutionException e) {
        result.completeExceptionally(Objects.requireNonNullElse(e.getCause(), e));
      } catch (InterruptedException | IOException | RuntimeException e) {
        result.completeExceptionally(e);
      }
    });
    return result;
  }

  private <T> HttpResponse<T> untilAnswered(
      HttpRequest request,
      CompletableFuture<HttpResponse<T>> first,
      Function<HttpRequest, CompletableFuture<HttpResponse<T>>> once)
      throws ExecutionException, InterruptedException, IOException {
    Instant since = outage.now();
    boolean mayBeExecuted = false;
    CompletableFuture<HttpResponse<T>> attempt = first;
    for (Duration pause = RETRY.first(); ; pause = RETRY.after(pause)) {
      try {
        HttpResponse<T> response = attempt.get();
        boolean isUncertain = response.code() >= HttpURLConnection.HTTP_INTERNAL_ERROR;
        if (!repeats(request, response.code(), isUncertain, since)) {
          return mayBeExecuted ? afterLostResponse(request, response, once) : response;
        }
        mayBeExecuted |= isUncertain;
        if (response.body() instanceof AsyncBody unread) {
          unread.cancel();
        }
      } catch (ExecutionException e) {
        boolean isUncertain =
            !hasCause(e, ConnectException.class) && !hasCause(e, HttpConnectTimeoutException.class);
        boolean isNetwork = hasCause(e, IOException.class) || hasCause(e, TimeoutException.class);
        if (!isNetwork || !repeats(request, ApiOutage.NO_RESPONSE, isUncertain, since)) {
          throw e;
        }
        mayBeExecuted |= isUncertain;
      }
      Thread.sleep(pause);
      attempt = once.apply(request);
    }
  }

  private boolean repeats(HttpRequest request, int code, boolean isUncertain, Instant since) {
    String path = request.uri().getPath();
    // Without a UID, a second deletion could hit the pod's successor.
    boolean isUnsafe =
        request.method().equals("DELETE")
            && path.contains("/pods/")
            && !String.valueOf(request.bodyString()).contains("\"uid\"");
    if (isClosed() || (isUncertain && (isUnsafe || ANSWERED_BY_NODE.matcher(path).matches()))) {
      return false;
    }
    return outage.repeats(request.method() + " " + path, code, since);
  }

  private <T> HttpResponse<T> afterLostResponse(
      HttpRequest request,
      HttpResponse<T> response,
      Function<HttpRequest, CompletableFuture<HttpResponse<T>>> once)
      throws ExecutionException, InterruptedException, IOException {
    if (request.method().equals("DELETE") && response.code() == HttpURLConnection.HTTP_NOT_FOUND) {
      return new Success<>(response);
    }
    if (request.method().equals("POST")
        && response.code() == HttpURLConnection.HTTP_CONFLICT
        && request.uri().getQuery() == null) {
      ObjectNode sent = Json.parse(request.bodyString());
      HttpRequest read =
          newHttpRequestBuilder()
              .uri(request.uri() + "/" + Json.name(sent))
              .timeout(ClientConfig.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
              .build();
      HttpResponse<T> stored = once.apply(read).get();
      if (stored.isSuccessful() && contains(Json.parse(stored.bodyString()), asStored(sent))) {
        return stored;
      }
    }
    return response;
  }

  private static JsonNode asStored(ObjectNode sent) {
    Fields.strings(sent, "stringData")
        .forEach((key, text) ->
            Json.with(sent, "data")
                .put(key, Base64.getEncoder().encodeToString(text.getBytes(UTF_8))));
    return sent.without("stringData");
  }

  /** Whether an object has all that was sent. The server adds defaults. */
  private static boolean contains(JsonNode stored, JsonNode sent) {
    if (sent.isArray()) {
      return IntStream.range(0, sent.size()).allMatch(i -> contains(stored.path(i), sent.path(i)));
    }
    return sent.isObject()
        ? sent.properties().stream()
            .allMatch(it -> contains(stored.path(it.getKey()), it.getValue()))
        : Json.text(stored).equals(Json.text(sent));
  }

  private static boolean hasCause(Throwable thrown, Class<? extends Throwable> type) {
    Throwable cause = thrown.getCause();
    return cause != null && (type.isInstance(cause) || hasCause(cause, type));
  }

  @Override
  public DerivedClientBuilder newBuilder() {
    return client.newBuilder();
  }

  @Override
  public WebSocket.Builder newWebSocketBuilder() {
    return client.newWebSocketBuilder();
  }

  @Override
  public HttpRequest.Builder newHttpRequestBuilder() {
    return client.newHttpRequestBuilder();
  }

  @Override
  public boolean isClosed() {
    return client.isClosed();
  }

  @Override
  public void close() {
    client.close();
  }

  /** A response with the status 200 instead of its own. */
  private record Success<T>(HttpResponse<T> actual) implements HttpResponse<T> {
    @Override
    public int code() {
      return HttpURLConnection.HTTP_OK;
    }

    @Override
    public T body() {
      return actual.body();
    }

    @Override
    public HttpRequest request() {
      return actual.request();
    }

    @Override
    public Optional<HttpResponse<?>> previousResponse() {
      return Optional.of(actual);
    }

    @Override
    public List<String> headers(String name) {
      return actual.headers(name);
    }

    @Override
    public Map<String, List<String>> headers() {
      return actual.headers();
    }
  }
}
