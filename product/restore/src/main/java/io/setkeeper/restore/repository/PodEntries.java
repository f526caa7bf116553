package io.setkeeper.restore.repository;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The references of a pod's containers to other objects. Pure.
 *
 * @param pod the pod's spec
 */
record PodEntries(ObjectNode pod) {
  PodTemplate template() {
    return PodTemplate.ofSpec(pod);
  }

  PodEditor editor() {
    return PodEditor.of(template());
  }

  /** All containers, in the order in which they start. */
  List<ObjectNode> containers() {
    return Stream.concat(
            editor().initContainers().items().stream(), editor().containers().items().stream())
        .toList();
  }

  /** What must exist for a container to start. */
  List<Entry> neededBy(JsonNode container) {
    return Stream.concat(
            required(container), Container.of(container).volumeNames().flatMap(this::ofVolume))
        .toList();
  }

  /** What must exist for the volume of this name. */
  Stream<Entry> ofVolume(String name) {
    return template().volume(name).stream().flatMap(PodEntries::required);
  }

  /** What a part of a pod refers to, unless the reference is optional. */
  static Stream<Entry> required(JsonNode part) {
    return new PodReferences(part).required().map(Entry::of);
  }

  /** The objects from which a container must take all its variables. */
  static List<Entry> sources(JsonNode container) {
    return Fields.objects(container, "envFrom").stream().flatMap(PodEntries::required).toList();
  }

  /** The same with the optional ones. */
  static List<Entry> allSources(JsonNode container) {
    return new PodReferences(container.path("envFrom")).all().map(Entry::of).toList();
  }

  /** The entry that a variable takes its value from. */
  static Optional<Entry> ofVariable(JsonNode variable) {
    return new PodReferences(variable).all().map(Entry::of).findFirst();
  }

  /** The entry that a file of a container comes from; empty if the manifest does not show it. */
  Optional<Entry> ofFile(Container container, String path) {
    return SecretEntry.ofFile(pod, container, path)
        .map(it -> new Entry(Kind.SECRET, it.secret(), it.key()))
        .or(() -> template().mount(container, path).flatMap(mount -> inConfigMap(mount, path)));
  }

  private static Optional<Entry> inConfigMap(MongodSpec.Mount mount, String path) {
    JsonNode source = mount.volume().path("configMap");
    String file = mount.inVolume(path);
    String key =
        Fields.objects(source, "items").stream()
            .filter(item -> Json.text(item, "path").equals(file))
            .map(item -> Json.text(item, "key"))
            .findFirst()
            .orElse(file);
    return Fields.optional(source, "name").map(name -> new Entry(Kind.CONFIG_MAP, name, key));
  }

  /** Whether the pod names an object, even if it can start without it. */
  boolean refersTo(String kind, String name) {
    return new PodReferences(pod).contains(kind, name);
  }
}
