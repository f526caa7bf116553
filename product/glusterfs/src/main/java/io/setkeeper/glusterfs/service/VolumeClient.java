package io.setkeeper.glusterfs.service;

import io.setkeeper.glusterfs.gluster.Brick;
import io.setkeeper.glusterfs.token.RequestToken;
import io.setkeeper.glusterfs.token.TokenCheck;
import io.setkeeper.glusterfs.volume.Volume;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Asks a volume service for its volumes. */
public final class VolumeClient implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final JsonMapper JSON = JsonMapper.shared();

  private final HttpClient http = HttpClient.newBuilder().connectTimeout(LIMIT).build();
  private final String url;
  private final Optional<String> key;

  /**
   * Creates the client. It sends no request yet.
   *
   * @param url the {@code resturl} of the StorageClass
   * @param key the {@code restuserkey}, if the service has one
   * @throws IllegalArgumentException if the URL is not one of HTTP
   */
  public VolumeClient(URI url, Optional<String> key) {
    if (url.getHost() == null || !List.of("http", "https").contains(url.getScheme())) {
      throw new IllegalArgumentException(url + " is not a URL such as http://10.0.0.1:8080");
    }
    this.url = url.toString().replaceAll("/+$", "");
    this.key = key;
  }

  /**
   * The complete volumes.
   *
   * @throws IOException if the service does not answer, or refuses; the message has its reason
   */
  public List<Volume> volumes() throws IOException, InterruptedException {
    List<Volume> volumes = new ArrayList<>();
    for (JsonNode id : get("/volumes").path("volumes")) {
      volumes.add(volume(get("/volumes/" + id.asString(""))));
    }
    return volumes;
  }

  private static Volume volume(JsonNode answer) {
    List<Brick> bricks = new ArrayList<>();
    for (JsonNode brick : answer.path("bricks")) {
      bricks.add(new Brick(text(brick, "node"), text(brick, "host"), text(brick, "path")));
    }
    return new Volume(
        text(answer, "id"),
        text(answer, "name"),
        answer.path("size").asInt(0),
        answer.path("gid").asInt(0),
        Instant.parse(text(answer, "created")),
        bricks);
  }

  private static String text(JsonNode answer, String field) {
    return answer.path(field).asString("");
  }

  private JsonNode get(String path) throws IOException, InterruptedException {
    URI uri = URI.create(url + path);
    HttpRequest.Builder request = HttpRequest.newBuilder(uri).timeout(LIMIT);
    key.ifPresent(
        secret ->
            request.header(
                "Authorization",
                RequestToken.header(TokenCheck.USER, secret, "GET", uri.getPath(), Instant.now())));
    HttpResponse<String> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != HttpURLConnection.HTTP_OK) {
      throw new IOException("%d %s".formatted(response.statusCode(), response.body().strip()));
    }
    try {
      return JSON.readTree(response.body());
    } catch (JacksonException e) {
      throw new IOException("the answer is not JSON", e);
    }
  }

  @Override
  public void close() {
    http.close();
  }
}
