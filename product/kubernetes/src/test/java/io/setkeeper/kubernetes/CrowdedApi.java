package io.setkeeper.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.kubernetes.ApiRequest;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A {@link FakeApi} whose namespace is full of other people's objects. Those of the set "mongo" are
 * at the beginning, in the middle and at the end of each list. Every pod has the set's labels, and
 * no PVC has. The watch of the pods brings a crowd of further pods, and then mongo-2.
 */
final class CrowdedApi implements AutoCloseable {
  /** What the server does with a list. */
  enum Lists {
    IN_PAGES,
    IN_ONE_PIECE,
    SECOND_PAGE_EXPIRES,
    CUT_OFF,
    FALLING_SILENT,
    ENDLESS_ERROR
  }

  private static final String FAT = "x".repeat(10_000);

  private final FakeApi api = FakeApi.withStore();
  private final Lists lists;
  private final int crowd;
  private final CountDownLatch closed = new CountDownLatch(1);

  /**
   * Starts the server.
   *
   * @param crowd how many foreign objects of 10 kB each kind has
   * @param lists how the PVCs are listed; other kinds have no failures
   */
  CrowdedApi(int crowd, Lists lists) {
    this.crowd = crowd;
    this.lists = lists;
    api.with("get statefulsets", object("statefulsets", "mongo"));
    for (String resource :
        List.of("statefulsets", "pods", "persistentvolumeclaims", "configmaps", "leases")) {
      api.handling("list " + resource, it -> stream(() -> list(it, resource)));
    }
    api.handling("watch pods", it -> stream(() -> watchPods(it)));
  }

  int port() {
    return api.port();
  }

  @Override
  public void close() {
    closed.countDown();
    api.close();
  }

  private interface Response {
    void write() throws IOException, InterruptedException;
  }

  /** A response may be endless, so it gets its own thread. */
  private static void stream(Response response) {
    Thread.startVirtualThread(() -> {
      try {
        response.write();
      } catch (IOException | InterruptedException _) {
        // The client has disconnected, or the test is over.
      }
    });
  }

  private void list(HttpExchange exchange, String resource)
      throws IOException, InterruptedException {
    ApiRequest request = new ApiRequest("GET", exchange.getRequestURI(), "");
    Lists way = resource.equals("persistentvolumeclaims") ? lists : Lists.IN_PAGES;
    // A real token is opaque, too, and needs escaping.
    int from = Integer.parseInt(request.parameter("continue").orElse("a+&0").substring(3));
    if (way == Lists.SECOND_PAGE_EXPIRES && from > 0) {
      try (Writer out = answer(exchange, 410)) {
        out.write("{\"kind\": \"Status\", \"message\": \"the token is too old\"}");
      }
      return;
    }
    if (way == Lists.ENDLESS_ERROR) {
      Writer out = answer(exchange, 502);
      while (closed.getCount() > 0) {
        out.write(FAT);
      }
      return;
    }
    List<String> names = names(resource, request.parameter("fieldSelector").orElse(""));
    int to =
        lists == Lists.IN_ONE_PIECE || request.parameter("limit").isEmpty()
            ? names.size()
            : Math.min(
                names.size(), from + Integer.parseInt(request.parameter("limit").orElseThrow()));
    try (Writer out = answer(exchange, 200)) {
      boolean isLast = to == names.size() || way == Lists.CUT_OFF;
      out.write(
          "{\"metadata\": {\"resourceVersion\": \"1\", \"continue\": \"%s\"}, \"items\": ["
              .formatted(isLast ? "" : "a+&" + to));
      for (int i = from; i < to; i++) {
        out.write((i == from ? "" : ",") + object(resource, names.get(i)));
      }
      if (way == Lists.FALLING_SILENT) {
        out.flush();
        closed.await();
      } else if (way != Lists.CUT_OFF) {
        out.write("]}");
      }
    }
  }

  private List<String> names(String resource, String fieldSelector) {
    List<String> own =
        switch (resource) {
          case "persistentvolumeclaims" ->
              List.of("data-mongo-0", "logs-mongo-1", "data-mongo-4711");
          case "pods" -> List.of("mongo-0", "mongo-1", "mongo-17");
          default -> List.of("first", "mongo", "last");
        };
    // The neighbours' names begin like the set's own.
    String neighbour = own.getFirst() + "-";
    return Stream.of(
            Stream.of(own.get(0)),
            others(neighbour + "a-", crowd / 2),
            Stream.of(own.get(1)),
            others(neighbour, crowd / 2),
            Stream.of(own.get(2)))
        .flatMap(part -> part)
        .filter(name -> fieldSelector.isEmpty() || fieldSelector.equals("metadata.name=" + name))
        .toList();
  }

  private static Stream<String> others(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> prefix + i);
  }

  /** Refuses the websocket, as {@link FakeApi} does. */
  private void watchPods(HttpExchange exchange) throws IOException, InterruptedException {
    try (Writer out = answer(exchange, 200)) {
      if (exchange.getRequestHeaders().containsKey("Sec-WebSocket-Key")) {
        return;
      }
      // A watch has no pages, so one way of listing is enough to test it with a crowd.
      int late = lists == Lists.IN_PAGES ? crowd : 0;
      for (String name : Stream.concat(others("late-", late), Stream.of("mongo-2")).toList()) {
        out.write("{\"type\": \"ADDED\", \"object\": " + object("pods", name) + "}\n");
      }
      out.flush();
      closed.await();
    }
  }

  private static String object(String resource, String name) {
    String spec =
        resource.equals("statefulsets")
            ? "\"replicas\": 3, \"volumeClaimTemplates\": [{\"metadata\": {\"name\": \"data\"}},"
                + " {\"metadata\": {\"name\": \"logs\"}}]"
            : "";
    String labels =
        resource.equals("pods")
            ? "\"role\": \"mongo\", \"statefulset.kubernetes.io/pod-name\": \"" + name + "\""
            : "";
    return """
    {"apiVersion": "v1", "kind": "Any", "metadata": {"name": "%1$s", "namespace": "default", \
    "uid": "uid-%1$s", "resourceVersion": "1", "labels": {%2$s}, \
    "annotations": {"of-%1$s": "%3$s"}}, "spec": {%4$s}}\
    """
        .formatted(name, labels, FAT, spec);
  }

  private static Writer answer(HttpExchange exchange, int code) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(code, 0);
    return new OutputStreamWriter(exchange.getResponseBody(), UTF_8);
  }
}
