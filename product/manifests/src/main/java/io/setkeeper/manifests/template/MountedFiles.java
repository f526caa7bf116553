package io.setkeeper.manifests.template;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The files that a container finds in its volumes, as far as ConfigMaps show them.
 *
 * @param pod the pod's spec
 */
record MountedFiles(JsonNode pod, Container container, ConfigMaps configMaps)
    implements ContainerFiles {
  /**
   * The file at a path. If an init container fills that volume, it is the file of the same name in
   * one of the ConfigMaps that init containers mount, because they copy it from there.
   */
  @Override
  public Optional<TextFile> find(String path) {
    return mount(path)
        .flatMap(mount -> {
          JsonNode volume = volume(Json.text(mount, "name"));
          return Json.has(volume, "emptyDir")
              ? copied(path.substring(path.lastIndexOf('/') + 1))
              : read(volume, relative(mount, path));
        });
  }

  /** The mount that holds a path: the one with the longest matching path. */
  Optional<JsonNode> mount(String path) {
    return container.mounts().stream()
        .filter(mount -> holds(directory(mount), path))
        .max(Comparator.comparingInt(mount -> directory(mount).length()))
        .map(mount -> mount);
  }

  /** The volume of that name in the pod's spec; a missing node if it has none. */
  JsonNode volume(String name) {
    return PodTemplate.ofSpec(pod)
        .volume(name)
        .<JsonNode>map(volume -> volume)
        .orElseGet(MissingNode::getInstance);
  }

  private static boolean holds(String directory, String path) {
    return path.equals(directory) || path.startsWith(directory.equals("/") ? "/" : directory + "/");
  }

  private static String directory(JsonNode mount) {
    String path = Json.text(mount, "mountPath");
    return path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }

  /** The path within the volume. */
  static String relative(JsonNode mount, String path) {
    String below = path.substring(directory(mount).length()).replaceFirst("^/", "");
    String sub = Json.text(mount, "subPath");
    return sub.isEmpty() ? below : below.isEmpty() ? sub : sub + "/" + below;
  }

  private Optional<TextFile> read(JsonNode volume, String path) {
    return Stream.concat(
            Stream.of(volume.path("configMap")),
            Fields.objects(volume, "projected", "sources").stream()
                .map(source -> source.path("configMap")))
        .flatMap(source -> read(source, Json.text(source, "name"), path).stream())
        .findFirst();
  }

  private Optional<TextFile> read(JsonNode source, String configMap, String path) {
    List<? extends JsonNode> items = Fields.objects(source, "items");
    String key =
        items.isEmpty()
            ? path
            : items.stream()
                .filter(item -> Json.text(item, "path").equals(path))
                .map(item -> Json.text(item, "key"))
                .findFirst()
                .orElse("");
    return configMaps
        .find(configMap)
        .map(object -> object.path("data").path(key))
        .filter(JsonNode::isString)
        .map(text -> new TextFile(configMap, key, text.asString()));
  }

  private Optional<TextFile> copied(String name) {
    return PodTemplate.ofSpec(pod).initContainers().stream()
        .flatMap(Container::volumeNames)
        .flatMap(it -> read(volume(it), name).stream())
        .findFirst();
  }
}
