package io.setkeeper.remote.cluster;

import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.Environment;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * An existing replica set or sharded cluster: its StatefulSets, and a client of the API server that
 * has them. A replica set has one StatefulSet, which fills every role. The caller closes the
 * client.
 */
public sealed interface MongoDeployment {
  /** A replica set, which may be a part of a sharded cluster. */
  record ReplicaSet(Kube kube, RuntimeTarget runtime, MongoSet set) implements MongoDeployment {
    /** The credentials and TLS settings from the user's environment and the set's Secrets. */
    public MongodAccess access() {
      return Access.at(runtime, set, environment());
    }
  }

  /** A whole sharded cluster. */
  record Sharded(Kube kube, RuntimeTarget runtime, ShardedCluster cluster)
      implements MongoDeployment {}

  Kube kube();

  RuntimeTarget runtime();

  /** The variables of the user who works on it. */
  default Environment environment() {
    return runtime().environment();
  }

  default String namespace() {
    return select(MongoSet::namespace, ShardedCluster::namespace);
  }

  /** The name of the StatefulSet, or of the sharded cluster. */
  default String name() {
    return select(MongoSet::name, ShardedCluster::name);
  }

  /** The name as commands take it: {@code statefulset/shop} or {@code cluster/shop}. */
  default String ref() {
    return select(set -> "statefulset/" + set.name(), ShardedCluster::toString);
  }

  /** The name in messages: {@code rs0} or {@code cluster/shop}. */
  default String displayName() {
    return select(MongoSet::setName, ShardedCluster::toString);
  }

  /** The name of the sharded cluster; empty for a replica set, even if it is a part of one. */
  default Optional<String> clusterName() {
    return select(_ -> Optional.empty(), it -> Optional.of(it.name()));
  }

  /** All StatefulSets, in the order of an upgrade: config servers, shards, routers. */
  default List<MongoSet> statefulSets() {
    return select(List::of, it -> it.parts().stream().map(ShardedCluster.Part::set).toList());
  }

  /** The StatefulSets that store data. */
  default List<MongoSet> replicaSets() {
    return select(List::of, ShardedCluster::sets);
  }

  /**
   * The StatefulSet that clients connect to: the members, or the first that has routers.
   *
   * @throws CommandException if a sharded cluster has no router
   */
  default MongoSet servers() {
    return select(
        set -> set,
        cluster ->
            cluster.routers().stream()
                .filter(it -> it.replicas() > 0)
                .findFirst()
                .orElseThrow(cluster::noRouter));
  }

  /** The replica set that stores the users. In a sharded cluster, these are the config servers. */
  default MongoSet users() {
    return select(set -> set, cluster -> cluster.config().orElseGet(this::servers));
  }

  /** One of its replica sets as a deployment of its own. */
  default ReplicaSet open(MongoSet set) {
    return new ReplicaSet(kube(), runtime(), set);
  }

  /** The result of the function that fits this kind of deployment. */
  default <T> T select(Function<MongoSet, T> ofSet, Function<ShardedCluster, T> ofCluster) {
    return switch (this) {
      case ReplicaSet it -> ofSet.apply(it.set());
      case Sharded it -> ofCluster.apply(it.cluster());
    };
  }
}
