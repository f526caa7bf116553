package io.setkeeper.remote.cluster;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.drift.JoinObjects;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.CommandException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The replica sets and sharded clusters of a namespace, of which a command works on one.
 *
 * @param sources the StatefulSets that another one is migrated from. A command selects them only by
 *     name
 */
public record DeploymentSelector(
    KubeSession at, List<MongoSet> sets, List<ShardedCluster> clusters, List<String> sources) {
  /**
   * The name that the user has given.
   *
   * @param isCluster whether it was written as {@code cluster/NAME}
   * @param isStatefulSet whether it was written as {@code statefulset/NAME}, or as an option
   */
  public record Name(Optional<String> value, boolean isCluster, boolean isStatefulSet) {
    private static final String CLUSTER = "cluster/";

    /** Parses the argument and the option {@code --statefulset}, which must not differ. */
    public static Name parse(Optional<String> argument, Optional<String> option) {
      Optional<String> first = argument.map(Name::withoutKind);
      Optional<String> second = option.map(Name::withoutKind);
      if (first.isPresent() && second.isPresent() && !first.equals(second)) {
        throw new CommandException(
            "Two StatefulSets are named: %s and %s".formatted(first.get(), second.get()),
            "Name one");
      }
      String text = argument.or(() -> option).orElse("");
      boolean isCluster = text.startsWith(CLUSTER);
      return new Name(
          first.or(() -> second),
          isCluster,
          !isCluster && (option.isPresent() || text.contains("/")));
    }

    private static String withoutKind(String text) {
      if (text.startsWith(CLUSTER)) {
        return text.substring(CLUSTER.length());
      }
      return text.contains("/") ? ObjectArgument.parse(text, Kind.STATEFUL_SET, "").name() : text;
    }
  }

  /** Lists the StatefulSets of the session's namespace. */
  public static DeploymentSelector read(KubeSession at) {
    List<JsonNode> objects = at.kube().list(Kind.STATEFUL_SET, at.namespace());
    return new DeploymentSelector(
        at,
        objects.stream().flatMap(it -> MongoSet.of(at.kube(), it).stream()).toList(),
        ShardedCluster.among(objects, it -> MongoSet.template(at.kube(), it)),
        objects.stream().filter(it -> isSource(it, objects)).map(Json::name).toList());
  }

  /**
   * The source's arbiter counts too. A source with a sidecar does not, because commands work on it.
   */
  private static boolean isSource(JsonNode statefulSet, List<JsonNode> all) {
    String address =
        "%s/statefulset/%s".formatted(Json.namespace(statefulSet), Json.name(statefulSet));
    return PodTemplate.of(statefulSet).sidecars().stream().noneMatch(Container::isSetkeeper)
        && all.stream()
            .map(it -> Meta.annotation(it, Annotations.JOIN_SOURCE))
            .anyMatch(it -> address.equals(it) || JoinObjects.companionsOf(it).contains(address));
  }

  /**
   * The deployment that a name means. A converted set has the name of its cluster: then {@code
   * mongo} means the cluster, and {@code statefulset/mongo} the set.
   */
  public MongoDeployment deployment(Name name) {
    Optional<ShardedCluster> cluster =
        name.isCluster()
            ? name.value().map(this::requireCluster)
            : cluster(name.value()).filter(_ -> !name.isStatefulSet());
    return cluster.isPresent()
        ? new MongoDeployment.Sharded(at.kube(), at.runtime(), cluster.get())
        : replicaSet(name);
  }

  /** The replica set that a name means, for a command that does not work on a sharded cluster. */
  public MongoDeployment.ReplicaSet replicaSet(Name name) {
    if (name.isCluster()) {
      throw oneSetOnly(requireCluster(name.value().orElseThrow()));
    }
    return new MongoDeployment.ReplicaSet(at.kube(), at.runtime(), set(name.value()));
  }

  /** The cluster of a name. Without a name, it is the one that all sets belong to. */
  private Optional<ShardedCluster> cluster(Optional<String> named) {
    return clusters.stream()
        .filter(it ->
            named
                .map(it.name()::equals)
                .orElseGet(
                    () -> clusters.size() == 1 && sets.stream().allMatch(set -> belongs(set, it))))
        .findFirst();
  }

  private ShardedCluster requireCluster(String name) {
    return cluster(Optional.of(name))
        .orElseThrow(() ->
            new CommandException(
                "There is no sharded cluster '%s' in namespace '%s'"
                    .formatted(name, at.namespace()),
                names().isEmpty() ? remedy() : "There are: " + names()));
  }

  /**
   * The set of a name, or the only one. A shard also answers to the name of its replica set.
   *
   * @throws CommandException if there is none, or if several sets, a cluster or routers are meant
   */
  private MongoSet set(Optional<String> named) {
    if (clusters.isEmpty() || sets.stream().anyMatch(it -> named.equals(Optional.of(it.name())))) {
      List<MongoSet> offered =
          sets.stream().filter(it -> named.isPresent() || !sources.contains(it.name())).toList();
      return MongoSet.choose(at.kube(), at.namespace(), offered, named, remedy());
    }
    Optional<ShardedCluster> whole = cluster(named);
    if (whole.isPresent()) {
      throw oneSetOnly(whole.get());
    }
    List<ShardedCluster> owners =
        clusters.stream().filter(it -> named.flatMap(it::part).isPresent()).toList();
    if (named.isEmpty() || owners.size() > 1) {
      throw new CommandException(
          "There are several replica sets in namespace '%s'".formatted(at.namespace()),
          "Specify one of " + names());
    }
    if (owners.isEmpty()) {
      throw SavedStatefulSet.interrupted(at.kube(), at.namespace(), named)
          .orElseGet(() ->
              new CommandException(
                  "There is no replica set or sharded cluster '%s' in namespace '%s'"
                      .formatted(named.get(), at.namespace()),
                  "There are: " + names()));
    }
    ShardedCluster.Part part = owners.getFirst().part(named.get()).orElseThrow();
    if (part.role() == ClusterRole.ROUTER) {
      throw new CommandException(
          "statefulset/%s has the routers of %s, which form no replica set"
              .formatted(part.name(), owners.getFirst()),
          "Specify one of " + names());
    }
    return part.set();
  }

  private static CommandException oneSetOnly(ShardedCluster cluster) {
    return new CommandException(
        "%s is a sharded cluster, and this command works on one replica set"
            .formatted(cluster.name()),
        cluster.sets().isEmpty()
            ? "It has only routers: apply the manifests of its config servers and shards"
            : "Specify one of its sets: " + cluster.sets().stream().map(MongoSet::name).toList());
  }

  /** A set that is being converted has the name of its cluster before it has the label. */
  private static boolean belongs(MongoSet set, ShardedCluster cluster) {
    return cluster.has(set) || set.name().equals(cluster.name());
  }

  private List<String> names() {
    return Stream.concat(
            clusters.stream().map(ShardedCluster::toString), sets.stream().map(MongoSet::name))
        .toList();
  }

  private String remedy() {
    return at.runtime().isLocal()
        ? "Create one: setkeeper up; or specify its namespace: -n NAMESPACE"
        : "Specify its namespace: -n NAMESPACE; to list all replica sets: setkeeper status -A"
            + at.runtime().kubectlOptions();
  }
}
