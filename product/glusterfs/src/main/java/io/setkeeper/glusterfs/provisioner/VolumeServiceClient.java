package io.setkeeper.glusterfs.provisioner;

import io.setkeeper.glusterfs.provisioner.ServiceConnection.Answer;
import java.time.Duration;
import java.time.Instant;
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
 * @param patience how long such an operation may take
 */
record VolumeServiceClient(ServiceConnection service, Duration patience) {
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
  record Volume(String id, String name, int size, String cluster, Optional<Integer> gid) {
    private static Volume of(JsonNode json) throws Refusal {
      Volume volume =
          new Volume(
              json.path("id").asString(""),
              json.path("name").asString(""),
              json.path("size").asInt(0),
              json.path("cluster").asString(""),
              Optional.of(json.path("gid").asInt(0)).filter(gid -> gid > 0));
      if (volume.id.isEmpty() || volume.name.isEmpty() || volume.size <= 0) {
        throw new Refusal(
            "the volume service describes a volume without id, name or size: " + json);
      }
      return volume;
    }
  }

  /**
   * Creates a volume, or finds the one that an earlier request with this name has created.
   *
   * @throws Refusal if the service can't be reached, or refuses
   */
  Volume create(VolumeRequest request) throws Refusal {
    try {
      return Volume.of(
          finish("create volume " + request.name(), service.post("/volumes", request.json()))
              .json());
    } catch (Refusal e) {
      if (TAKEN.matcher(e.reason()).find()) {
        return named(request.name()).orElseThrow(() -> e);
      }
      throw e;
    }
  }

  private Optional<Volume> named(String name) throws Refusal {
    for (JsonNode id : read("/volumes").path("volumes")) {
      Volume volume = volume(id.asString(""));
      if (volume.name().equals(name)) {
        return Optional.of(volume);
      }
    }
    return Optional.empty();
  }

  Volume volume(String id) throws Refusal {
    return Volume.of(read("/volumes/" + id));
  }

  /** Adds space to a volume. */
  void expand(String id, int gib) throws Refusal {
    var _ =
        finish(
            "expand volume " + id,
            service.post("/volumes/" + id + "/expand", Map.of("expand_size", gib)));
  }

  /** Deletes a volume. One that the service does not have is deleted. */
  void delete(String id) throws Refusal {
    Answer answer = service.delete("/volumes/" + id);
    if (answer.code() != 404 || !answer.text().contains(UNKNOWN)) {
      var _ = finish("delete volume " + id, answer);
    }
  }

  /** The addresses of the machines in a cluster. Each can tell a client about every volume. */
  List<String> servers(String cluster) throws Refusal {
    List<String> servers = new ArrayList<>();
    for (JsonNode node : read("/clusters/" + cluster).path("nodes")) {
      String address = read("/nodes/" + node.asString("")).at("/hostnames/storage/0").asString("");
      if (!address.isEmpty()) {
        servers.add(address);
      }
    }
    if (servers.isEmpty()) {
      throw new Refusal("the volume service names no machine of cluster " + cluster);
    }
    return List.copyOf(servers);
  }

  private JsonNode read(String path) throws Refusal {
    Answer answer = service.get(path);
    if (answer.code() != 200) {
      throw refused("answer to GET " + path, answer);
    }
    return answer.json();
  }

  /** Follows an operation to its end, and returns the last answer. */
  private Answer finish(String what, Answer first) throws Refusal {
    Instant end = Instant.now().plus(patience);
    Answer answer = first;
    while (answer.succeeded() && (answer.pending() || answer.location().isPresent())) {
      if (Instant.now().isAfter(end)) {
        throw new Refusal(
            "the volume service did not %s within %d s".formatted(what, patience.toSeconds()));
      }
      if (answer.pending()) {
        pause();
      }
      String next = answer.location().orElse(answer.path());
      answer = service.get(next);
    }
    if (answer.code() >= 300) {
      throw refused(what, answer);
    }
    return answer;
  }

  private static Refusal refused(String what, Answer answer) {
    return new Refusal(
        "the volume service did not %s: %d %s".formatted(what, answer.code(), answer.text()));
  }

  private static void pause() throws Refusal {
    try {
      Thread.sleep(POLL);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Refusal("interrupted while the volume service worked", e);
    }
  }
}
