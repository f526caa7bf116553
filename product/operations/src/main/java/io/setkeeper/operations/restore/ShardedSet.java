package io.setkeeper.operations.restore;

import io.setkeeper.backup.mongod.ShardedData;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.Refusal;

/**
 * The refusal to restore a part of a sharded cluster. Pure. {@link ShardedData} has the reason, and
 * finds the sets whose manifests do not show their role.
 */
final class ShardedSet {
  private ShardedSet() {}

  /**
   * Checks the role in a StatefulSet's manifests.
   *
   * @throws Refusal if its mongods are a shard or config servers
   */
  static void check(String statefulSet, PodTemplate template) {
    template
        .member()
        .flatMap(member -> member.option("--shardsvr", "--configsvr"))
        .ifPresent(
            role -> {
              throw refusal(
                  "statefulset/%s can't be restored: its mongods have the role %s"
                      .formatted(statefulSet, role.flag()));
            });
  }

  /** The refusal after the restoring pod has found the role in the data. */
  static Refusal byData() {
    return refusal("The set can't be restored: " + ShardedData.REFUSED);
  }

  private static Refusal refusal(String what) {
    return new Refusal(
        what + ", and a restored copy would join the running sharded cluster and divert its writes",
        "To read a copy, fetch it with restic and open it without the role: docs/backup.md, Shards");
  }
}
