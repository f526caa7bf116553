package io.setkeeper.core.sharding;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * An estimate of the disk space that the remaining shards need during a drain. Where the recipient
 * of some data can't be predicted, every possible recipient needs space for it.
 *
 * @param leaving the shard to drain, and those that are already being drained
 * @param collections those with data on a leaving shard
 */
public record DrainSpace(
    ClusterLayout layout,
    Catalog.Known catalog,
    List<Shard> leaving,
    List<CollectionSize> collections) {
  /** The balancer moves whole ranges, by default of up to this size. */
  private static final long RANGE = 128L * 1024 * 1024;

  /** The shards that remain. */
  public List<Shard> staying() {
    return catalog.shards().stream().filter(it -> !leaving.contains(it)).toList();
  }

  /** The free bytes that a remaining shard needs, including 20% for index builds and growth. */
  public long neededOn(Shard shard) {
    long sharded =
        collections.stream()
            .filter(CollectionSize::sharded)
            .mapToLong(it -> fromBalancer(it, shard))
            .sum();
    return (sharded + fromMoves(shard)) * 6 / 5;
  }

  /**
   * The balancer evens out each collection separately, whatever else a shard stores. Zones can send
   * everything to one shard, and so can the balancer before 6.0, which counts chunks.
   */
  private long fromBalancer(CollectionSize collection, Shard shard) {
    if (collection.zoned() || !catalog.features().isSince(6, 0)) {
      return leavingDisk(collection);
    }
    long data = collection.parts().values().stream().mapToLong(CollectionSize.Part::data).sum();
    long disk = collection.parts().values().stream().mapToLong(CollectionSize.Part::disk).sum();
    long moving = leaving.stream().mapToLong(it -> collection.on(it).data()).sum();
    long deficit = data / staying().size() - collection.on(shard).data();
    long received = Math.max(deficit, Math.clamp(deficit + RANGE, 0, moving));
    return data == 0 ? 0 : Math.round((double) received * disk / data);
  }

  /**
   * The unsharded collections of a database all go to one shard. If there is a choice, that is the
   * smallest shard at that time, so a shard receives no further database once it is above {@link
   * #level}. While {@code moveCollection} runs, it needs twice the size of its collection.
   */
  private long fromMoves(Shard shard) {
    Recipients recipients = Recipients.of(layout, catalog, leaving);
    long belowLevel = level(recipients.shards()) - shard.bytes().orElse(0);
    long assigned = 0;
    long largestCollection = 0;
    Map<String, Long> possible = new HashMap<>();
    for (CollectionSize collection : collections.stream().filter(it -> !it.sharded()).toList()) {
      List<Shard> candidates = recipients.candidatesFor(collection.database());
      boolean isAssigned = candidates.size() < recipients.shards().size();
      if (candidates.contains(shard) && (isAssigned || belowLevel >= 0)) {
        long bytes = leavingDisk(collection);
        largestCollection = Math.max(largestCollection, bytes);
        if (isAssigned) {
          assigned += bytes;
        } else {
          possible.merge(collection.database(), bytes, Long::sum);
        }
      }
    }
    var databases = possible.values().stream().collect(Collectors.summarizingLong(it -> it));
    long chosen =
        possible.isEmpty() ? 0 : Math.min(databases.getSum(), belowLevel + databases.getMax());
    return assigned + chosen + (catalog.features().isSince(8, 0) ? largestCollection : 0);
  }

  /** The largest size that the smallest recipient can reach, however the data is distributed. */
  private long level(List<Shard> recipients) {
    long[] ascending = recipients.stream().mapToLong(it -> it.bytes().orElse(0)).sorted().toArray();
    long sum = collections.stream().mapToLong(this::leavingDisk).sum();
    long level = Long.MAX_VALUE;
    for (int i = 0; i < ascending.length; i++) {
      sum += ascending[i];
      level = Math.min(level, sum / (i + 1));
    }
    return level;
  }

  private long leavingDisk(CollectionSize collection) {
    return leaving.stream().mapToLong(it -> collection.on(it).disk()).sum();
  }
}
