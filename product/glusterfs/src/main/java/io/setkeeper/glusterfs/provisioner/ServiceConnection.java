package io.setkeeper.glusterfs.provisioner;

import io.setkeeper.glusterfs.token.RequestToken;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The HTTP side of the volume service. Requests go only to the address that the StorageClass names:
 * a redirect to another one is not followed.
 *
 * @param address the address without a slash at its end
 * @param credentials signs the requests, if there is one
 */
record ServiceConnection(HttpClient http, URI address, Optional<ServiceAuth.Key> credentials) {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final JsonMapper JSON = JsonMapper.builder().build();

  /**
   * An answer.
   *
   * @param path what was asked for
   * @param pending whether the service still works on it
   * @param location the path that has the result, or will have it
   */
  record Answer(String path, int code, String text, boolean pending, Optional<String> location) {
    boolean succeeded() {
      return code < 400;
    }

    /** The JSON of an answer with code 200. Any other is refused, with this text before its own. */
    JsonNode result(String otherwise) throws VolumeFailure {
      if (code != 200) {
        throw new VolumeFailure(otherwise + code + " " + text);
      }
      return json();
    }

    /**
     * Reads the answer as JSON.
     *
     * @throws VolumeFailure if it is none: some other server stands at the address
     */
    JsonNode json() throws VolumeFailure {
      try {
        return JSON.readTree(text);
      } catch (JacksonException e) {
        throw new VolumeFailure("the answer of the volume service is not JSON", e);
      }
    }
  }

  Answer get(String path) throws VolumeFailure {
    return send("GET", path, HttpRequest.BodyPublishers.noBody());
  }

  Answer delete(String path) throws VolumeFailure {
    return send("DELETE", path, HttpRequest.BodyPublishers.noBody());
  }

  Answer post(String path, Map<String, Object> body) throws VolumeFailure {
    return send("POST", path, HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)));
  }

  private Answer send(String method, String path, HttpRequest.BodyPublisher body)
      throws VolumeFailure {
    URI target = URI.create(address + path);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(target)
            .timeout(TIMEOUT)
            .header("Content-Type", "application/json")
            .method(method, body);
    credentials.ifPresent(key ->
        request.header(
            "Authorization",
            RequestToken.header(key.user(), key.key(), method, target.getPath(), Instant.now())));
    try {
      HttpResponse<String> answer =
          http.send(request.build(), HttpResponse.BodyHandlers.ofString());
      return new Answer(
          path,
          answer.statusCode(),
          answer.body().strip(),
          answer.headers().firstValue("X-Pending").filter("true"::equals).isPresent(),
          answer.headers().firstValue("Location").flatMap(location -> path(target, location)));
    } catch (IOException e) {
      throw new VolumeFailure(
          "the volume service at %s can't be reached: %s".formatted(address, words(e)), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new VolumeFailure("interrupted while the volume service was asked", e);
    }
  }

  /**
   * The path below the service's address to which a Location leads; empty if it leads elsewhere.
   */
  private Optional<String> path(URI asked, String location) {
    try {
      String target = asked.resolve(location).toString();
      return target.startsWith(address + "/")
          ? Optional.of(target.substring(address.toString().length()))
          : Optional.empty();
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static String words(IOException e) {
    return e.getClass().getSimpleName()
        + Objects.requireNonNullElse(e.getMessage(), "").replaceFirst("^(?=.)", ": ");
  }
}
