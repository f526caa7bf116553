package io.setkeeper.manifests.sharding;

import io.setkeeper.manifests.model.StatefulSetObject;
import java.util.List;

/** The names of the StatefulSets of a sharded cluster, which are also those of their Services. */
public record PartNames(String cluster) {
  /** With {@code -shard-999}, a name has the 52 characters that a StatefulSet's may have. */
  public static final int LONGEST_CLUSTER = 42;

  public String config() {
    return cluster + "-config";
  }

  public String router() {
    return cluster + "-router";
  }

  public String shard(int number) {
    return cluster + "-shard-" + number;
  }

  /**
   * The number after the highest one of these shards. A converted set has none, and counts as 0.
   */
  public int nextShard(List<String> shards) {
    return shards.stream()
        .mapToInt(name -> StatefulSetObject.ordinal(name, cluster + "-shard").orElse(0) + 1)
        .max()
        .orElse(0);
  }
}
