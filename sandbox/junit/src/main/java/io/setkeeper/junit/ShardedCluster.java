package io.setkeeper.junit;

import java.util.List;

/**
 * A running sharded cluster. Its replica sets have names such as {@code mongo-shard-0}. Members and
 * routers have the names of their pods, such as {@code mongo-shard-0-0}. What a test does to them
 * is repaired before the next test.
 *
 * <p>A method throws {@link IllegalStateException} for a name that the cluster does not have.
 */
public final class ShardedCluster {
  private final Deployment deployment;

  ShardedCluster(Deployment deployment) {
    this.deployment = deployment;
  }

  /**
   * The cluster of a class with {@link MongoShardedCluster}, for code that gets no parameter. It is
   * kept as with {@link ReplicaSet#of}.
   *
   * @throws IllegalStateException if the class lacks the annotation, or if the cluster does not
   *     start
   */
  public static ShardedCluster of(Class<?> testClass) {
    return Deployment.of(Wanted.by(testClass, ShardedCluster.class))
        .keep()
        .as(ShardedCluster.class);
  }

  /** The connection string, with all routers, the database and the credentials. */
  public String uri() {
    return deployment.uri();
  }

  /** The names of the shards, as commands such as {@code moveChunk} take them. */
  public List<String> shards() {
    return deployment.names("shards");
  }

  /** The name of the config servers' replica set. */
  public String configServers() {
    return deployment.ask("config");
  }

  /** The names of the routers. */
  public List<String> routers() {
    return deployment.names("routers");
  }

  /** The members of a shard, or of the config servers. */
  public List<String> members(String set) {
    return deployment.names("members " + set);
  }

  /**
   * The primary of a shard, or of the config servers. If there is none now, this waits for the next
   * election.
   */
  public String primary(String set) {
    return deployment.ask("primary " + set);
  }

  /**
   * Kills a member or a router, as if its machine had lost power. It starts again with its data.
   */
  public void kill(String pod) {
    deployment.disturb("kill " + pod);
  }

  /** Restarts a member or a router in an orderly way. A primary steps down first. */
  public void restart(String pod) {
    deployment.disturb("restart " + pod);
  }

  /**
   * Cuts a member or a router off, as {@link ReplicaSet#partition} does.
   *
   * @return the partition, which ends when it is closed
   */
  public ReplicaSet.Partition partition(String pod) {
    return deployment.partition(pod);
  }

  /** Waits until all sets are healthy, and all routers answer. Partitions end. */
  public void awaitHealthy() {
    deployment.awaitHealthy();
  }

  /**
   * Deletes all documents, and restores the seed data. Collections, their indexes and their shard
   * keys stay.
   */
  public void reset() {
    deployment.reset();
  }
}
