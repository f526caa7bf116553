package io.setkeeper.core.sharding;

import io.setkeeper.core.state.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * A shard that the cluster lists.
 *
 * @param chunks the chunks of sharded collections on it
 * @param bytes the size of its databases on disk; empty while any shard does not answer
 * @param databases those whose primary shard it is
 * @param strays its databases that the cluster does not know; known together with the bytes
 * @param remaining what else keeps it from being removed; known only while it drains and answers
 */
public record Shard(
    String name,
    String setName,
    List<HostPort> hosts,
    boolean draining,
    Set<String> zones,
    long chunks,
    OptionalLong bytes,
    NameList databases,
    NameList strays,
    Optional<Remaining> remaining) {
  /**
   * What is left on a draining shard, beside its chunks and databases.
   *
   * @param collections the unsharded collections that {@code moveCollection} can move, as {@code
   *     DATABASE.COLLECTION}; none before 8.0. It may omit those of later databases, but never
   *     those of the first one in {@link Shard#databases}, which moves next
   * @param jumboChunks those of its chunks that the balancer has found too large
   * @param unbalanced the collections with chunks here for which balancing is disabled
   * @param isIndexing whether an index is being built on the first of the collections
   */
  public record Remaining(
      NameList collections, long jumboChunks, NameList unbalanced, boolean isIndexing) {}

  public Shard {
    hosts = List.copyOf(hosts);
    zones = Set.copyOf(zones);
  }

  /** Whether one of its members is a pod of this part. */
  public boolean runsIn(ClusterPart part) {
    return hosts.stream().anyMatch(part::owns);
  }
}
