package io.setkeeper.remote.cluster;

import io.setkeeper.core.sharding.ClusterRequests;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.CommandException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * The StatefulSets of one namespace that have the label of a sharded cluster. Any part may be
 * missing.
 *
 * @param parts in the order of an upgrade: config servers, shards, routers; shard-2 before shard-10
 */
public record ShardedCluster(String namespace, String name, List<Part> parts) {
  private static final Comparator<Part> ORDER =
      Comparator.comparing(Part::role)
          .thenComparingInt(part -> part.name().length())
          .thenComparing(Part::name);

  /**
   * A StatefulSet of a cluster.
   *
   * @param set its names, port, authentication and TLS. Routers form no replica set: their {@code
   *     setName} means nothing
   * @param statefulSet the object as it was read
   */
  public record Part(ClusterRole role, MongoSet set, JsonNode statefulSet) {
    /** Reads a StatefulSet. Empty if its pods have no role in a sharded cluster. */
    public static Optional<Part> of(JsonNode statefulSet, PodTemplate template) {
      return template
          .role()
          .map(role ->
              new Part(
                  role,
                  MongoSet.of(new StatefulSetObject(statefulSet), template.server().orElseThrow()),
                  statefulSet));
    }

    /** Whether it has the request to drain, which a removed shard keeps. */
    public boolean isLeaving() {
      return ClusterRequests.of(Fields.strings(statefulSet, "metadata", "annotations")).drain();
    }

    /** The StatefulSet's name. */
    public String name() {
      return set.name();
    }
  }

  public ShardedCluster {
    parts = parts.stream().sorted(ORDER).toList();
  }

  /** The clusters in a namespace, sorted by name. */
  public static List<ShardedCluster> in(Kube kube, String namespace) {
    return among(kube.list(Kind.STATEFUL_SET, namespace), it -> MongoSet.template(kube, it));
  }

  /** The shards without the request to drain. */
  public List<Part> stayingShards() {
    return parts(ClusterRole.SHARD).stream().filter(it -> !it.isLeaving()).toList();
  }

  /**
   * The clusters that StatefulSets of any namespaces form. One with the label but without a role is
   * no part.
   */
  public static List<ShardedCluster> among(
      List<? extends JsonNode> statefulSets, Function<JsonNode, PodTemplate> templates) {
    record Key(String namespace, String name) {}
    Map<Key, List<Part>> found =
        new TreeMap<>(Comparator.comparing(Key::namespace).thenComparing(Key::name));
    for (JsonNode object : statefulSets) {
      Optional<String> name = new StatefulSetObject(object).cluster();
      if (name.isPresent()) {
        Key key = new Key(Json.namespace(object), name.get());
        Part.of(object, templates.apply(object))
            .ifPresent(part -> found.computeIfAbsent(key, _ -> new ArrayList<>()).add(part));
      }
    }
    return found.entrySet().stream()
        .map(it -> new ShardedCluster(it.getKey().namespace(), it.getKey().name(), it.getValue()))
        .toList();
  }

  /** Reads the cluster of a name. */
  public static Optional<ShardedCluster> find(Kube kube, String namespace, String name) {
    return in(kube, namespace).stream().filter(it -> it.name.equals(name)).findFirst();
  }

  /** Reads the cluster that a set belongs to. */
  public static Optional<ShardedCluster> of(Kube kube, MongoSet set) {
    return in(kube, set.namespace()).stream().filter(it -> it.has(set)).findFirst();
  }

  /** Whether a set is one of the parts. */
  public boolean has(MongoSet set) {
    return parts.stream().anyMatch(part -> part.set().ref().equals(set.ref()));
  }

  /** The parts of a role. */
  public List<Part> parts(ClusterRole role) {
    return parts.stream().filter(part -> part.role() == role).toList();
  }

  /** The part with this name of a StatefulSet, or else of a replica set. */
  public Optional<Part> part(String named) {
    return parts.stream()
        .filter(part -> part.name().equals(named))
        .findFirst()
        .or(() -> parts.stream().filter(part -> part.set().setName().equals(named)).findFirst());
  }

  /** The config servers. */
  public Optional<MongoSet> config() {
    return sets(ClusterRole.CONFIG).stream().findFirst();
  }

  /** The sets that run as shards, whether the cluster has added them or not. */
  public List<MongoSet> shards() {
    return sets(ClusterRole.SHARD);
  }

  /** The StatefulSets of routers; usually one. */
  public List<MongoSet> routers() {
    return sets(ClusterRole.ROUTER);
  }

  /** The refusal for a cluster that clients can't reach. */
  public CommandException noRouter() {
    return new CommandException(
        "%s has no router, so clients can't reach it".formatted(this),
        routers().isEmpty()
            ? "Apply the manifests of its routers"
            : "Wait for one (setkeeper status --watch), or scale statefulset/%s up"
                .formatted(routers().getFirst().name()));
  }

  /** The replica sets: the config servers, then the shards. */
  public List<MongoSet> sets() {
    return parts.stream().filter(part -> part.role() != ClusterRole.ROUTER).map(Part::set).toList();
  }

  private List<MongoSet> sets(ClusterRole role) {
    return parts(role).stream().map(Part::set).toList();
  }

  /** The name as the commands take it: {@code cluster/shop}. */
  @Override
  public String toString() {
    return "cluster/" + name;
  }
}
