package io.setkeeper.glusterfs.provisioner;

import io.setkeeper.glusterfs.gluster.Brick;
import io.setkeeper.glusterfs.provisioner.ServiceConnection.Answer;
import io.setkeeper.glusterfs.token.TokenCheck;
import io.setkeeper.glusterfs.volume.Volume;
import io.setkeeper.system.Poll;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * The client of the volume service, which speaks heketi's API. Creating, growing and deleting take
 * their time: the service answers with a place where its progress can be read.
 *
 * @param timeout how long such an operation may take
 */
public record VolumeServiceClient(ServiceConnection service, Duration timeout) {
  private static final Duration POLL = Duration.ofMillis(400);

  /**
   * The text with which the service says that it has no such volume. Other servers say 404, too.
   */
  private static final String UNKNOWN = "Id not found";

  /**
   * How a service refuses a name that it has: by the code of a conflict, or, as heketi, in words.
   */
  private static final Pattern TAKEN = Pattern.compile(": 409 |already in use");

  /**
   * A volume of the service.
   *
   * @param size in GiB
   * @param gid the group that the volume belongs to; empty if the service does not say it
   */
  record Provisioned(String id, String name, int size, String cluster, Optional<Integer> gid) {
    private static Provisioned of(JsonNode json) throws VolumeFailure {
      Provisioned volume =
          new Provisioned(
              json.path("id").asString(""),
              json.path("name").asString(""),
              json.path("size").asInt(0),
              json.path("cluster").asString(""),
              Optional.of(json.path("gid").asInt(0)).filter(gid -> gid > 0));
      if (volume.id.isEmpty() || volume.name.isEmpty() || volume.size <= 0) {
        throw new VolumeFailure(
            "the volume service describes a volume without id, name or size: " + json);
      }
      return volume;
    }
  }

  /**
   * Creates a volume, or finds the one that an earlier request with this name has created.
   *
   * @throws VolumeFailure if the service can't be reached, or refuses
   */
  Provisioned create(ProvisionRequest request) throws VolumeFailure {
    try {
      return Provisioned.of(
          finish("create volume " + request.name(), service.post("/volumes", request.json()))
              .json());
    } catch (VolumeFailure e) {
      if (TAKEN.matcher(e.reason()).find()) {
        return named(request.name()).orElseThrow(() -> e);
      }
      throw e;
    }
  }

  /**
   * Lists the complete volumes of Setkeeper's own service, with their bricks.
   *
   * @param url the {@code resturl} of the StorageClass
   * @param key the {@code restuserkey}, if the service has one
   * @throws IllegalArgumentException if the URL is not one of HTTP
   */
  public static List<Volume> list(URI url, Optional<String> key) throws VolumeFailure {
    if (url.getHost() == null || !List.of("http", "https").contains(url.getScheme())) {
      throw new IllegalArgumentException(url + " is not a URL such as http://10.0.0.1:8080");
    }
    try (HttpClient http = HttpClient.newHttpClient()) {
      var service =
          new ServiceConnection(
              http,
              URI.create(url.toString().replaceAll("/+$", "")),
              key.map(secret -> new ServiceAuth.Key(TokenCheck.USER, secret)));
      String refused =
          "the volume service at %s does not list its volumes: ".formatted(service.address());
      List<Volume> volumes = new ArrayList<>();
      for (JsonNode id : service.get("/volumes").result(refused).path("volumes")) {
        volumes.add(withBricks(service.get("/volumes/" + id.asString("")).result(refused)));
      }
      return volumes;
    }
  }

  private static Volume withBricks(JsonNode json) throws VolumeFailure {
    List<Brick> bricks = new ArrayList<>();
    for (JsonNode brick : json.path("bricks")) {
      bricks.add(new Brick(text(brick, "node"), text(brick, "host"), text(brick, "path")));
    }
    Instant created = created(json);
    int size = json.path("size").asInt(0);
    return new Volume(
        text(json, "id"), text(json, "name"), size, json.path("gid").asInt(0), created, bricks);
  }

  /** Only Setkeeper's service gives this time. heketi does not. */
  private static Instant created(JsonNode volume) throws VolumeFailure {
    try {
      return Instant.parse(text(volume, "created"));
    } catch (DateTimeParseException e) {
      throw new VolumeFailure(
          "the volume service is not Setkeeper's: it does not say when volume %s was created"
              .formatted(text(volume, "name")),
          e);
    }
  }

  private static String text(JsonNode json, String field) {
    return json.path(field).asString("");
  }

  private Optional<Provisioned> named(String name) throws VolumeFailure {
    for (JsonNode id : read("/volumes").path("volumes")) {
      Provisioned volume = volume(id.asString(""));
      if (volume.name().equals(name)) {
        return Optional.of(volume);
      }
    }
    return Optional.empty();
  }

  Provisioned volume(String id) throws VolumeFailure {
    return Provisioned.of(read("/volumes/" + id));
  }

  /** Adds space to a volume. */
  void expand(String id, int gib) throws VolumeFailure {
    var _ =
        finish(
            "expand volume " + id,
            service.post("/volumes/" + id + "/expand", Map.of("expand_size", gib)));
  }

  /** Deletes a volume. One that the service does not have is deleted. */
  void delete(String id) throws VolumeFailure {
    Answer answer = service.delete("/volumes/" + id);
    if (answer.code() != 404 || !answer.text().contains(UNKNOWN)) {
      var _ = finish("delete volume " + id, answer);
    }
  }

  /** The addresses of the machines in a cluster. Each knows every volume. */
  List<String> servers(String cluster) throws VolumeFailure {
    List<String> servers = new ArrayList<>();
    for (JsonNode node : read("/clusters/" + cluster).path("nodes")) {
      String address = read("/nodes/" + node.asString("")).at("/hostnames/storage/0").asString("");
      if (!address.isEmpty()) {
        servers.add(address);
      }
    }
    if (servers.isEmpty()) {
      throw new VolumeFailure("the volume service names no machine of cluster " + cluster);
    }
    return List.copyOf(servers);
  }

  private JsonNode read(String path) throws VolumeFailure {
    return service
        .get(path)
        .result("the volume service did not answer to GET %s: ".formatted(path));
  }

  /** Follows an operation to its end, and returns the last answer. */
  private Answer finish(String what, Answer first) throws VolumeFailure {
    Poll poll = Poll.of(POLL, timeout);
    Answer answer = first;
    while (answer.succeeded() && (answer.pending() || answer.location().isPresent())) {
      if (poll.isOver()) {
        throw new VolumeFailure(
            "the volume service did not %s within %d s".formatted(what, timeout.toSeconds()));
      }
      if (answer.pending()) {
        pause();
      }
      String next = answer.location().orElse(answer.path());
      answer = service.get(next);
    }
    if (answer.code() >= 300) {
      throw new VolumeFailure(
          "the volume service did not %s: %d %s".formatted(what, answer.code(), answer.text()));
    }
    return answer;
  }

  private static void pause() throws VolumeFailure {
    try {
      Thread.sleep(POLL);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new VolumeFailure("interrupted while the volume service worked", e);
    }
  }
}
