package io.setkeeper.remote.cluster;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.StoredJson;
import io.setkeeper.manifests.model.Kind;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The ConfigMaps in which commands keep one kind of state, each as JSON under one key.
 *
 * @param label marks these ConfigMaps
 * @param labelValue usually the number of the format. A ConfigMap with another value is not read.
 */
public record ConfigMapStore<T>(Class<T> type, String key, String label, String labelValue) {
  /** The ConfigMaps in a namespace, or in all if that is empty. */
  public List<JsonNode> list(Kube kube, String namespace) {
    return kube.list(Kind.CONFIG_MAP, namespace, label + "=" + labelValue);
  }

  /** The state in a ConfigMap; empty if it is of another kind or format, or is damaged. */
  public Optional<T> parse(JsonNode configMap) {
    if (!labelValue.equals(Meta.labels(configMap).get(label))) {
      return Optional.empty();
    }
    return StoredJson.read(Json.text(configMap, "data", key), type);
  }

  /** The ConfigMap for a state. The caller may add keys and metadata. */
  public ObjectNode configMap(Ref ref, T state) {
    ObjectNode map = Meta.create("v1", Kind.CONFIG_MAP.kind(), ref.namespace(), ref.name());
    Json.with(map, "metadata", "labels").put(label, labelValue);
    Json.with(map, "data").put(key, Json.MAPPER.writeValueAsString(state));
    return map;
  }

  /**
   * Writes a {@link #configMap} by compare-and-set.
   *
   * @param seen the ConfigMap as it was read; empty if there was none
   */
  public void save(Kube kube, Optional<ObjectNode> seen, ObjectNode configMap) {
    Ref ref = Ref.to(Kind.CONFIG_MAP, Json.namespace(configMap), Json.name(configMap));
    if (seen.isEmpty()) {
      kube.create(ref, configMap);
      return;
    }
    kube.patch(ref, Kube.patchOf(seen.get()).set("data", configMap.path("data")));
  }
}
