package io.setkeeper.glusterfs.provisioner;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A volume service that holds volumes in memory. Like heketi, it works in the background, and
 * refuses a name that it has already.
 */
final class FakeVolumeService implements AutoCloseable {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private final HttpServer server;
  private final Map<String, ObjectNode> volumes = new ConcurrentHashMap<>();
  private final Map<String, String> results = new ConcurrentHashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<String> tokens = new CopyOnWriteArrayList<>();
  private final AtomicInteger ids = new AtomicInteger();
  private volatile int taken = 500;
  private volatile Optional<String> refusal = Optional.empty();

  FakeVolumeService() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::handle);
    server.start();
  }

  String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Refuses new volumes with this text. */
  void refuses(String text) {
    refusal = Optional.of(text);
  }

  /** Refuses a name that it has with this code, and not with heketi's. */
  void refusesNamesWith(int code) {
    taken = code;
  }

  void accepts() {
    refusal = Optional.empty();
  }

  Map<String, ObjectNode> volumes() {
    return volumes;
  }

  /** The requests so far, such as {@code POST /volumes}. */
  List<String> requests() {
    return requests;
  }

  /** The tokens of the requests that had one. */
  List<String> tokens() {
    return tokens;
  }

  @Override
  public void close() {
    server.stop(0);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      String[] parts = path.substring(1).split("/", -1);
      requests.add(exchange.getRequestMethod() + " " + path);
      Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization"))
          .ifPresent(tokens::add);
      byte[] body = exchange.getRequestBody().readAllBytes();
      switch (exchange.getRequestMethod() + " " + parts[0]) {
        case "POST volumes" -> {
          ObjectNode request = (ObjectNode) JSON.readTree(body);
          if (parts.length == 1) {
            create(exchange, request);
          } else {
            ObjectNode volume = volume(parts[1]);
            volume.put("size", volume.path("size").asInt() + request.path("expand_size").asInt());
            work(exchange, "/volumes/" + parts[1]);
          }
        }
        case "DELETE volumes" -> {
          if (volumes.remove(parts[1]) == null) {
            answer(exchange, 404, "Id not found");
          } else {
            work(exchange, "");
          }
        }
        case "GET queue" -> progress(exchange, parts[1]);
        case "GET volumes" -> {
          if (parts.length == 1) {
            ObjectNode list = JSON.createObjectNode();
            volumes.keySet().forEach(list.putArray("volumes")::add);
            answer(exchange, 200, list.toString());
          } else {
            answer(exchange, 200, volume(parts[1]).toString());
          }
        }
        case "GET clusters" -> answer(exchange, 200, "{\"nodes\": [\"n1\", \"n2\"]}");
        case "GET nodes" ->
            answer(
                exchange,
                200,
                "{\"hostnames\": {\"storage\": [\"10.0.0.%s\"]}}".formatted(parts[1].substring(1)));
        default -> answer(exchange, 404, "no such page");
      }
    }
  }

  private ObjectNode volume(String id) {
    return volumes.getOrDefault(id, JSON.createObjectNode());
  }

  private void create(HttpExchange exchange, ObjectNode request) throws IOException {
    JsonNode name = request.path("name");
    if (refusal.isPresent()) {
      answer(exchange, 500, refusal.get());
    } else if (volumes.values().stream().anyMatch(volume -> volume.path("name").equals(name))) {
      answer(
          exchange,
          taken,
          taken == 500 ? "Volume name already in use" : "It exists with another gid");
    } else {
      String id = "id-" + ids.incrementAndGet();
      volumes.put(id, request.put("id", id).put("cluster", "c1"));
      work(exchange, "/volumes/" + id);
    }
  }

  /** Promises a result, which is ready when it is asked for the second time. */
  private void work(HttpExchange exchange, String result) throws IOException {
    String id = "job-" + ids.incrementAndGet();
    results.put(id, result);
    exchange.getResponseHeaders().set("Location", "/queue/" + id);
    answer(exchange, 202, "");
  }

  private void progress(HttpExchange exchange, String id) throws IOException {
    String result = results.getOrDefault(id, "");
    if (!id.startsWith("job-") || results.putIfAbsent("seen " + id, "") == null) {
      exchange.getResponseHeaders().set("X-Pending", "true");
      answer(exchange, 200, "");
    } else if (result.isEmpty()) {
      exchange.sendResponseHeaders(204, -1);
    } else {
      exchange.getResponseHeaders().set("Location", result);
      answer(exchange, 303, "");
    }
  }

  private static void answer(HttpExchange exchange, int code, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(code, bytes.length == 0 ? -1 : bytes.length);
    exchange.getResponseBody().write(bytes);
  }
}
