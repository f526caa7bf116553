package io.setkeeper.glusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Asks the service what Kubernetes' provisioner asks, in the same order. */
final class HeketiClient implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final JsonMapper JSON = JsonMapper.shared();

  private final HttpClient http = HttpClient.newHttpClient();
  private final String url;

  HeketiClient(String url) {
    this.url = url;
  }

  /** What Kubernetes 1.20 sends for a StorageClass that has only a {@code resturl}. */
  static String request(String name, int size) {
    return """
    {"size":%d,"name":"%s","durability":{"type":"replicate","replicate":{"replica":3},\
    "disperse":{}},"gid":2000,"snapshot":{"enable":true,"factor":1}}\
    """
        .formatted(size, name);
  }

  HttpResponse<String> send(String method, String path, String body) {
    try {
      return http.send(
          HttpRequest.newBuilder(URI.create(url + path))
              .method(method, HttpRequest.BodyPublishers.ofString(body))
              .build(),
          HttpResponse.BodyHandlers.ofString());
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(method + " " + path, e);
    }
  }

  JsonNode get(String path) {
    HttpResponse<String> response = send("GET", path, "");
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return JSON.readTree(response.body());
  }

  /** Creates a volume, and returns it. */
  JsonNode create(String request) {
    return followed(start("POST", "/volumes", request));
  }

  JsonNode expand(String id, int growth) {
    return followed(
        start("POST", "/volumes/" + id + "/expand", "{\"expand_size\":%d}".formatted(growth)));
  }

  void delete(String id) {
    HttpResponse<String> end = end(start("DELETE", "/volumes/" + id, ""));
    assertThat(end.statusCode()).as(end.body()).isEqualTo(204);
  }

  /** Makes a request that takes a while, and returns the place where to ask for its end. */
  String start(String method, String path, String body) {
    HttpResponse<String> response = send(method, path, body);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
    return response.headers().firstValue("Location").orElseThrow();
  }

  /** Waits until the operation is no longer pending. */
  HttpResponse<String> end(String queue) {
    AtomicReference<HttpResponse<String>> last = new AtomicReference<>();
    await()
        .atMost(TIMEOUT)
        .until(() -> {
          last.set(send("GET", queue, ""));
          return last.get().headers().firstValue("X-Pending").isEmpty();
        });
    return last.get();
  }

  private JsonNode followed(String queue) {
    HttpResponse<String> end = end(queue);
    assertThat(end.statusCode()).as(end.body()).isEqualTo(303);
    return get(end.headers().firstValue("Location").orElseThrow());
  }

  @Override
  public void close() {
    http.close();
  }
}
