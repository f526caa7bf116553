package io.setkeeper.operations.writeback;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.manifests.drift.ChartValues;
import io.setkeeper.manifests.drift.LiveNamespace;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.text.Patch;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.RuntimeTarget;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The StatefulSets that a command changes, and what it changes in them.
 *
 * @param reader reads them again; one that is being recreated is missing
 */
public record LiveSets(
    Kube kube,
    RuntimeTarget runtime,
    String namespace,
    List<Aspect> aspects,
    Supplier<List<ObjectNode>> reader)
    implements LiveNamespace {
  /** Sets of one namespace. */
  public static LiveSets of(
      Kube kube, RuntimeTarget runtime, List<MongoSet> sets, List<Aspect> aspects) {
    return new LiveSets(
        kube,
        runtime,
        sets.getFirst().namespace(),
        aspects,
        () -> sets.stream().flatMap(it -> kube.find(it.ref()).stream()).toList());
  }

  @Override
  public Optional<ObjectNode> find(Kind kind, String name) {
    return kube.find(Ref.to(kind, namespace, name));
  }

  /** The patch of the chart's values for some of the sets. */
  Patch values(JsonNode document, List<? extends JsonNode> sets) {
    Patch patch = new Patch(document);
    for (JsonNode set : sets) {
      aspects.forEach(new ChartValues(patch, set, this)::copy);
      sharingValues(set, ClusterRole.CONFIG)
          .forEach(it -> aspects.forEach(new ChartValues(patch, it, this)::keepApartFromShards));
    }
    return patch;
  }

  /** Why the chart's values can't describe a set; empty if they can. */
  Optional<String> valuesObstacle(JsonNode set) {
    if (aspects.contains(Aspect.REPLICAS) && new StatefulSetObject(set).replicas() == 0) {
      return Optional.of(
          "The chart has no value for 0 replicas. helm upgrade keeps the pods stopped until the value changes");
    }
    JsonNode wanted = values(Json.object(), List.of(set)).result();
    return sharingValues(set, ClusterRole.SHARD)
        .filter(it -> !values(Json.object(), List.of(it)).result().equals(wanted))
        .map(it -> "statefulset/" + Json.name(it))
        .reduce((all, one) -> all + ", " + one)
        .map(
            "The chart has one value for all shards. Before it can change, run this command for "
                ::concat);
  }

  /** The other parts of a release that a shard's number of members or its volumes would affect. */
  private Stream<JsonNode> sharingValues(JsonNode set, ClusterRole role) {
    if (!is(set, ClusterRole.SHARD)
        || !(aspects.contains(Aspect.REPLICAS) || aspects.contains(Aspect.STORAGE))) {
      return Stream.empty();
    }
    return kube.list(Kind.STATEFUL_SET, namespace).stream()
        .filter(it -> is(it, role) && !Json.name(it).equals(Json.name(set)))
        .filter(
            it -> new StatefulSetObject(it).cluster().equals(new StatefulSetObject(set).cluster()))
        .filter(it -> ChartValues.release(it).equals(ChartValues.release(set)));
  }

  private boolean is(JsonNode set, ClusterRole role) {
    return new StatefulSetObject(set).cluster().isPresent()
        && template(set).role().equals(Optional.of(role));
  }
}
