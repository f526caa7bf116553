package io.setkeeper.authoring.create;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.sharding.PartNames;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A sharded cluster that is to get another shard, as its files or its API server show it.
 *
 * @param sources the objects of its namespace, as far as they can be read
 * @param certificates cert-manager's Certificates in the files
 * @param taken the names of the StatefulSets, PVCs and ConfigMaps in its namespace
 */
public record GrowingCluster(
    ShardedCluster cluster,
    ContainerVariables.Sources sources,
    List<Item> certificates,
    List<String> taken) {
  public GrowingCluster {
    certificates = List.copyOf(certificates);
    taken = List.copyOf(taken);
  }

  /** Reads what is around a running cluster. */
  public static GrowingCluster of(Kube kube, ShardedCluster cluster) {
    return new GrowingCluster(
        cluster,
        (kind, name) -> kube.findIfAllowed(Ref.to(kind, cluster.namespace(), name)),
        List.of(),
        Stream.of(Kind.STATEFUL_SET, Kind.PERSISTENT_VOLUME_CLAIM, Kind.CONFIG_MAP)
            .flatMap(kind -> kube.list(kind, cluster.namespace()).stream())
            .map(Json::name)
            .toList());
  }

  /** The clusters in files. */
  public static List<GrowingCluster> in(Bundle files) {
    Map<JsonNode, DeclaredSet> parts = new LinkedHashMap<>();
    for (DeclaredSet part : files.setsAndRouters().toList()) {
      ObjectNode tree = (ObjectNode) part.item().tree().deepCopy();
      Json.with(tree, "metadata").put("namespace", files.namespace(part.item()));
      parts.put(tree, part);
    }
    return ShardedCluster.among(
            List.copyOf(parts.keySet()), tree -> Objects.requireNonNull(parts.get(tree)).template())
        .stream()
        .map(cluster -> of(files, cluster))
        .toList();
  }

  private static GrowingCluster of(Bundle files, ShardedCluster cluster) {
    Function<String, Stream<Item>> items =
        kind -> files.items(kind).filter(it -> files.namespace(it).equals(cluster.namespace()));
    return new GrowingCluster(
        cluster,
        (kind, name) ->
            items
                .apply(kind.kind())
                .filter(it -> it.name().equals(name))
                .findFirst()
                .map(Item::tree),
        items.apply("Certificate").toList(),
        items.apply("StatefulSet").map(Item::name).toList());
  }

  /**
   * The TCP ports that a set's own NetworkPolicy allows in the first rule with mongod's. Empty if
   * that policy is missing, or can't be read.
   */
  Optional<List<Integer>> allowedPorts(MongoSet set) {
    return sources.find(Kind.NETWORK_POLICY, set.name()).map(policy -> allowedPorts(policy, set));
  }

  private static List<Integer> allowedPorts(JsonNode policy, MongoSet set) {
    return Fields.objects(policy, "spec", "ingress").stream()
        .map(GrowingCluster::tcpPorts)
        .filter(ports -> ports.contains(set.port()))
        .findFirst()
        .orElse(List.of());
  }

  private static List<Integer> tcpPorts(JsonNode rule) {
    return Fields.objects(rule, "ports").stream()
        .filter(it -> Fields.optional(it, "protocol").orElse("TCP").equals("TCP"))
        .map(it -> Fields.number(it, 0, "port"))
        .filter(port -> port != 0)
        .toList();
  }

  /** The number after that of the last shard. */
  int nextNumber() {
    return new PartNames(cluster.name())
        .nextShard(cluster.shards().stream().map(MongoSet::name).toList());
  }

  /** The numbers for further shards, without end. It skips those of which something is left. */
  public IntStream freeNumbers() {
    PartNames names = new PartNames(cluster.name());
    return IntStream.iterate(nextNumber(), it -> it + 1)
        .filter(it -> remnantOf(names.shard(it)).isEmpty());
  }

  ConfigMaps configMaps() {
    return name -> sources.find(Kind.CONFIG_MAP, name);
  }

  /**
   * An object that a set of this name has, or has left behind. The volumes of a removed shard can't
   * join again.
   */
  Optional<String> remnantOf(String set) {
    Pattern own =
        Pattern.compile(
            "%1$s|%2$s|.+-%1$s-\\d+"
                .formatted(Pattern.quote(set), Pattern.quote(DeclaredSet.recordName(set))));
    return taken.stream().filter(own.asMatchPredicate()).findFirst();
  }
}
