package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.sharding.ShardState;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.sharding.PartNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The StatefulSets and pods of a sharded cluster, read once with the coordinator's permissions.
 *
 * @param report the {@link ShardReport}
 */
public record ClusterObjects(List<StatefulSetAndPods> parts, JsonNode report) {
  /**
   * Reads a cluster whose config servers have the name of {@link PartNames}.
   *
   * @throws IOException if a request fails; the message has the remedy
   */
  public static ClusterObjects read(KubernetesClient client, String namespace, String name)
      throws IOException {
    NamespacedApi api = new NamespacedApi(client, namespace);
    Selection labelled =
        new Selection(Kind.STATEFUL_SET, Map.of(Labels.CLUSTER, name), _ -> true, false);
    try {
      List<StatefulSetAndPods> parts = new ArrayList<>();
      for (JsonNode statefulSet : api.list(labelled)) {
        StatefulSetAndPods.read(client, namespace, Json.name(statefulSet)).ifPresent(parts::add);
      }
      String report =
          api.get(Kind.LEASE, DeclaredSet.recordName(new PartNames(name).config()))
              .map(it -> Meta.annotation(it, Annotations.SHARDS_REPORT))
              .orElse("");
      return new ClusterObjects(parts, Json.MAPPER.readTree(report));
    } catch (ApiException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** The reported state of a shard. That of a former StatefulSet of its name does not count. */
  public ShardState state(StatefulSetObject shard) {
    JsonNode entry = report.path(shard.name());
    return Stream.of(ShardState.values())
        .filter(_ -> Json.text(entry, "uid").equals(Json.uid(shard.tree())))
        .filter(it -> it.label().equals(Json.text(entry, "state")))
        .findFirst()
        .orElse(ShardState.UNKNOWN);
  }
}
