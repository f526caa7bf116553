package io.setkeeper.core.sharding;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Everything that one pass reads of a sharded cluster.
 *
 * @param candidates the labelled sets that the catalog does not list, by StatefulSet
 */
public record ClusterSnapshot(
    ClusterLayout layout, Catalog catalog, Map<String, Candidate> candidates) {
  public ClusterSnapshot {
    candidates = Map.copyOf(candidates);
  }

  /**
   * Reads a snapshot. The change log shows that a removal has begun; only a catalog that was read
   * after it shows that it has ended.
   *
   * @param router reads the catalog
   * @param sets asks a set that the catalog does not list
   */
  public static ClusterSnapshot read(
      ClusterLayout layout,
      Supplier<Catalog> router,
      BiFunction<ClusterPart, Catalog.Known, Candidate> sets) {
    Catalog catalog = ofOwnServers(layout, router.get());
    Map<String, Candidate> candidates = new HashMap<>();
    for (ClusterPart part : layout.parts(ClusterRole.SHARD)) {
      if (catalog instanceof Catalog.Known known && known.shardOf(part).isEmpty()) {
        candidates.put(part.name(), sets.apply(part, known));
      }
    }
    boolean removed = candidates.values().stream().anyMatch(Candidate.Removed.class::isInstance);
    return new ClusterSnapshot(
        layout, removed ? ofOwnServers(layout, router.get()) : catalog, candidates);
  }

  /** A copied manifest may give this cluster's label to the routers of another one. */
  private static Catalog ofOwnServers(ClusterLayout layout, Catalog catalog) {
    List<ClusterPart> own = layout.parts(ClusterRole.CONFIG);
    if (catalog instanceof Catalog.Known known
        && !own.isEmpty()
        && own.stream().noneMatch(part -> known.configServers().stream().anyMatch(part::owns))) {
      return new Catalog.Unknown(
          "a router uses the config servers %s; name the pods of statefulset/%s in its --configdb"
              .formatted(known.configServers(), own.getFirst().name()));
    }
    return catalog;
  }

  /** The same answers of MongoDB, with other StatefulSets. */
  public ClusterSnapshot with(ClusterLayout other) {
    return new ClusterSnapshot(other, catalog, candidates);
  }

  /** The catalog, if a router has answered. */
  public Optional<Catalog.Known> known() {
    return catalog instanceof Catalog.Known known ? Optional.of(known) : Optional.empty();
  }

  /** The shard that runs in a StatefulSet; empty if there is none, or if that is unknown. */
  public Optional<Shard> shard(String statefulSet) {
    return known().flatMap(it -> layout.part(statefulSet).flatMap(it::shardOf));
  }

  Candidate candidate(String statefulSet) {
    return candidates.getOrDefault(statefulSet, new Candidate.Unknown("it was not asked yet"));
  }

  /** Where the replica set of a StatefulSet stands. */
  public ShardState state(String statefulSet) {
    Optional<ClusterPart> part = layout.part(statefulSet);
    if (part.isEmpty() || !(catalog instanceof Catalog.Known known)) {
      return ShardState.UNKNOWN;
    }
    Optional<Shard> shard = known.shardOf(part.get());
    if (shard.isPresent()) {
      return shard.get().draining() ? ShardState.DRAINING : ShardState.ACTIVE;
    }
    return switch (candidate(statefulSet)) {
      case Candidate.Removed(String setName) ->
          known.has(setName) ? ShardState.UNKNOWN : ShardState.REMOVED;
      case Candidate.Foreign _ -> ShardState.OUTSIDE;
      case Candidate.New _, Candidate.Unknown _ ->
          part.get().orders().staysOut() ? ShardState.OUTSIDE : ShardState.JOINING;
    };
  }
}
