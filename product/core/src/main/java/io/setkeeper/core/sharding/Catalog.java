package io.setkeeper.core.sharding;

import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MongoVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the config servers store about the cluster, as a router reports it. */
public sealed interface Catalog {
  /** No router has answered. No rule may treat this as a cluster without shards. */
  record Unknown(String why, AccessFailure access) implements Catalog {
    public Unknown(String why) {
      this(why, AccessFailure.NONE);
    }
  }

  /**
   * The shards that store a database's unsharded collections.
   *
   * @param primary its primary shard
   * @param movedTo the shards to which collections of it were moved
   */
  record Home(String primary, Set<String> movedTo) {
    public Home {
      movedTo = Set.copyOf(movedTo);
    }
  }

  /**
   * What a majority of the config servers has.
   *
   * @param configServers those that the router uses
   * @param features the cluster's FCV
   * @param zones those that have a range of a collection
   * @param moves the collections and databases that are being moved; read only while a shard drains
   * @param homes by name, the databases that have a moved collection. The coordinator reads only
   *     those that a drain moves next
   */
  record Known(
      String clusterId,
      List<HostPort> configServers,
      MongoVersion features,
      List<Shard> shards,
      Balancer balancer,
      Set<String> zones,
      List<String> moves,
      Map<String, Home> homes)
      implements Catalog {
    public Known {
      configServers = List.copyOf(configServers);
      shards = List.copyOf(shards);
      zones = Set.copyOf(zones);
      moves = List.copyOf(moves);
      homes = Map.copyOf(homes);
    }

    /** The shard that runs in this part. */
    public Optional<Shard> shardOf(ClusterPart part) {
      return shards.stream().filter(shard -> shard.runsIn(part)).findFirst();
    }

    /** Whether a shard, or its replica set, has this name. */
    boolean has(String name) {
      return shards.stream().anyMatch(it -> it.name().equals(name) || it.setName().equals(name));
    }
  }
}
