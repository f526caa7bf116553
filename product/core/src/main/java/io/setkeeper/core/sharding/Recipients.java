package io.setkeeper.core.sharding;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The shards that can take the data of one that leaves. */
record Recipients(Catalog.Known catalog, List<Shard> shards) {
  /** A shard without a StatefulSet is none of them, because its orders are unknown. */
  static Recipients of(ClusterLayout layout, Catalog.Known catalog, List<Shard> leaving) {
    return new Recipients(
        catalog,
        catalog.shards().stream()
            .filter(it -> !it.draining() && !leaving.contains(it))
            .filter(it -> layout.partOf(it).filter(ClusterPart::takesData).isPresent())
            .toList());
  }

  static String databaseOf(String namespace) {
    return namespace.split("\\.", 2)[0];
  }

  /**
   * The shard for a database and its unsharded collections: where a part of them is, or else the
   * smallest. Transactions and lookups among them then stay on one shard.
   */
  String forDatabase(String database) {
    return Collections.min(
            candidatesFor(database),
            Comparator.comparingLong((Shard it) -> it.bytes().orElse(0)).thenComparing(Shard::name))
        .name();
  }

  /** The database's primary shard, or else the shards with a part of it, or else all. */
  List<Shard> candidatesFor(String database) {
    Catalog.Home home = catalog.homes().get(database);
    if (home == null) {
      return shards;
    }
    return Stream.of(
            shards.stream().filter(it -> it.name().equals(home.primary())).toList(),
            shards.stream().filter(it -> home.movedTo().contains(it.name())).toList())
        .filter(it -> !it.isEmpty())
        .findFirst()
        .orElse(shards);
  }

  /** A zone with ranges that none of them is in. */
  Optional<String> missingZone(Shard leaving) {
    return leaving.zones().stream()
        .filter(catalog.zones()::contains)
        .filter(zone -> shards.stream().noneMatch(it -> it.zones().contains(zone)))
        .sorted()
        .findFirst();
  }
}
