package io.setkeeper.status;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The MongoDB that a set runs. Pure.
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

  /**
   * The version in an image's tag, such as {@code mongo:7.0.14-jammy}. A year, as in {@code
   * mongo:2026.1}, is none.
   */
  private static final Pattern TAG =
      Pattern.compile(":v?([0-9]{1,2}(?:\\.[0-9]+)*)(?![0-9])[^/:]*$");

  public MongodVersion {
    versions = List.copyOf(versions);
  }

  /**
   * Reads the versions from a set's pods. A sandbox knows which program it runs. In a cluster, the
   * image's tag has to do.
   */
  public static MongodVersion of(MongoSet set, List<? extends JsonNode> pods) {
    return new MongodVersion(
        pods.stream()
            .flatMap(
                pod ->
                    new PodObject(pod)
                        .status(set.container()).stream().flatMap(m -> version(set, pod, m)))
            .distinct()
            .sorted()
            .toList(),
        pods.stream()
            .flatMap(pod -> new PodObject(pod).status(set.container()).stream())
            .anyMatch(status -> Json.text(status, "imageID").startsWith(STANDIN_ID)));
  }

  private static Stream<ObjectNode> mongods(MongoSet set, JsonNode pod) {
    return Fields.objects(pod, "spec", "containers").stream()
        .filter(container -> Json.text(container, "name").equals(set.container()));
  }

  private static Stream<String> version(MongoSet set, JsonNode pod, JsonNode status) {
    String id = Json.text(status, "imageID");
    return id.startsWith(STANDIN_ID) || id.startsWith(MONGOD_ID)
        ? Stream.of(id.substring(id.indexOf('@') + 1))
        : Stream.concat(Stream.of(status), mongods(set, pod))
            .map(container -> Json.text(container, "image"))
            .flatMap(MongodVersion::ofTag)
            .limit(1);
  }

  /** For an image that was pulled by its digest, a node may report {@code sha256:} alone. */
  private static Stream<String> ofTag(String image) {
    Matcher tag = TAG.matcher(image.replaceFirst("@.*$", ""));
    return !image.startsWith("sha256:") && tag.find() ? Stream.of(tag.group(1)) : Stream.empty();
  }

  /** The text for a person; empty if nothing is known. */
  @Override
  public String toString() {
    String text = versions.isEmpty() ? "" : "MongoDB " + String.join(" and ", versions);
    return standIn ? text + " (the stand-in, never for production)" : text;
  }
}
