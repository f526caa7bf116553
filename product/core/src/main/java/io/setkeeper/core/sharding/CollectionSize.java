package io.setkeeper.core.sharding;

import java.util.Map;

/**
 * The size of a collection on each shard that stores a part of it.
 *
 * @param zoned whether a range of it is assigned to a zone
 * @param parts by shard name
 */
public record CollectionSize(
    String database, boolean sharded, boolean zoned, Map<String, Part> parts) {
  /**
   * One shard's part, in bytes.
   *
   * @param data the uncompressed documents without orphans, which is what the balancer compares
   * @param disk the documents and indexes on disk
   */
  public record Part(long data, long disk) {}

  public CollectionSize {
    parts = Map.copyOf(parts);
  }

  Part on(Shard shard) {
    return parts.getOrDefault(shard.name(), new Part(0, 0));
  }
}
