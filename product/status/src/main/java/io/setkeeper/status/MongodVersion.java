package io.setkeeper.status;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * The MongoDB that a set runs. Its components are fields of the JSON output. Pure.
 *
 * @param versions the different versions of the members, sorted: several during an upgrade, and
 *     none if no version is known
 * @param standIn whether the stand-in runs instead of a mongod
 */
public record MongodVersion(List<String> versions, boolean standIn) {
  /** The start of the {@code imageID} by which a sandbox names the stand-in and its version. */
  public static final String STANDIN_ID = "standin@";

  /** The same for a mongod of the sandbox's machine. */
  public static final String MONGOD_ID = "mongod@";

  /** Nothing is known. */
  public static final MongodVersion UNKNOWN = new MongodVersion(List.of(), false);

  public MongodVersion {
    versions = List.copyOf(versions);
  }

  /**
   * The versions of a set's pods. An image's tag does not count: it may move, and may have numbers
   * of its own. A sandbox also knows the program of a mongod that does not answer.
   *
   * @param reported the version that the mongod of a pod reports, by the pod's name
   */
  public static MongodVersion of(
      MongoSet set, List<? extends JsonNode> pods, Function<String, Optional<String>> reported) {
    return new MongodVersion(
        pods.stream()
            .flatMap(pod -> reported.apply(Json.name(pod)).or(() -> inSandbox(set, pod)).stream())
            .distinct()
            .sorted()
            .toList(),
        pods.stream()
            .flatMap(pod -> new PodObject(pod).status(set.container()).stream())
            .anyMatch(status -> Json.text(status, "imageID").startsWith(STANDIN_ID)));
  }

  private static Optional<String> inSandbox(MongoSet set, JsonNode pod) {
    return new PodObject(pod)
        .status(set.container())
        .map(status -> Json.text(status, "imageID"))
        .filter(id -> id.startsWith(STANDIN_ID) || id.startsWith(MONGOD_ID))
        .map(id -> id.substring(id.indexOf('@') + 1));
  }

  /** The text for a person; empty if nothing is known. */
  @Override
  public String toString() {
    String text = versions.isEmpty() ? "" : "MongoDB " + String.join(" and ", versions);
    return standIn ? text + " (the stand-in, never for production)" : text;
  }
}
