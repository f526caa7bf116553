package io.setkeeper.simulator.sharding;

/** A replica set that runs as a shard, with its StatefulSet. Times are seconds. */
final class ShardSet {
  /** How far it has come in the cluster. */
  enum Phase {
    NEW,
    ACTIVE,
    DRAINING,
    REMOVED
  }

  final String name;
  final RequestAnnotation drain = new RequestAnnotation();
  final RequestAnnotation paused = new RequestAnnotation();
  final int votesFrom;
  final int userFrom;
  Phase phase = Phase.NEW;
  int addedAt;
  int version;
  int missingUntil;
  int downUntil;
  int chunks;
  boolean directClients;
  boolean hasStray;

  ShardSet(String name, int votesFrom, int userFrom) {
    this.name = name;
    this.votesFrom = votesFrom;
    this.userFrom = userFrom;
  }

  boolean isListed() {
    return phase == Phase.ACTIVE || phase == Phase.DRAINING;
  }
}
