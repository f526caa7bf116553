package io.setkeeper.engine;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.cluster.Kube;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A change of an object's annotations, by which an operation records its progress or makes a
 * request. Changes that must take effect together are combined, and written in one patch.
 *
 * @param values by key; an empty value removes the annotation
 */
public record AnnotationPatch(Map<String, Optional<String>> values) {
  public static final AnnotationPatch NONE = new AnnotationPatch(Map.of());

  public static AnnotationPatch set(String key, String value) {
    return setOrRemove(key, Optional.of(value));
  }

  public static AnnotationPatch set(Map<String, String> values) {
    return of(values.keySet(), key -> Optional.ofNullable(values.get(key)));
  }

  public static AnnotationPatch setOrRemove(String key, Optional<String> value) {
    return new AnnotationPatch(Map.of(key, value));
  }

  public static AnnotationPatch remove(String... keys) {
    return remove(List.of(keys));
  }

  public static AnnotationPatch remove(Collection<String> keys) {
    return of(keys, _ -> Optional.empty());
  }

  private static AnnotationPatch of(
      Collection<String> keys, Function<String, Optional<String>> value) {
    return new AnnotationPatch(keys.stream().collect(Collectors.toMap(it -> it, value)));
  }

  /** Both changes. If they share a key, the other one wins. */
  public AnnotationPatch and(AnnotationPatch other) {
    Map<String, Optional<String>> both = new LinkedHashMap<>(values);
    both.putAll(other.values);
    return new AnnotationPatch(both);
  }

  /** A patch that the API server refuses if the object has changed since it was read. */
  public ObjectNode against(JsonNode seen) {
    return addTo(Kube.patchOf(seen));
  }

  /** Adds the change to a patch, and returns that patch. */
  public ObjectNode addTo(ObjectNode patch) {
    ObjectNode annotations = Json.with(patch, "metadata", "annotations");
    values.forEach((key, value) -> annotations.put(key, value.orElse(null)));
    return patch;
  }
}
