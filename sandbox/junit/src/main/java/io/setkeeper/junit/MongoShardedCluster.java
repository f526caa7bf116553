package io.setkeeper.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Gives the tests of a class a sharded MongoDB cluster on this machine. A constructor or a method
 * gets it as a parameter of the type {@link ShardedCluster}:
 *
 * <pre>
 *   &#64;MongoShardedCluster(shards = 2)
 *   class OrdersTest {
 *     &#64;Test
 *     void anOrderSurvivesTheLossOfARouter(ShardedCluster cluster) {
 *       try (MongoClient client = MongoClients.create(cluster.uri())) {
 *         …
 *         cluster.kill(cluster.routers().get(0));
 *         …
 *       }
 *     }
 *   }
 * </pre>
 *
 * <p>Classes share a cluster as they share a {@link MongoReplicaSet}. It needs a real mongod, 5.0
 * or later, with its mongos.
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(MongoExtension.class)
@ResourceLock("io.setkeeper.junit")
public @interface MongoShardedCluster {
  /** The number of shards. */
  int shards() default 2;

  /**
   * The number of members of each shard; a failover needs 3. There are as many config servers, but
   * at most 3.
   */
  int members() default 1;

  /** The number of routers. */
  int routers() default 2;

  /** As {@link MongoReplicaSet#mongod}, but not the stand-in. */
  String mongod() default "";

  /** The default database in the connection string. If it is empty, the string names none. */
  String database() default "";

  /** The port of the first router. The others get the next ones. With 0, free ports are found. */
  int port() default 0;

  /** Whether the cluster requires authentication. The connection string has it. */
  boolean auth() default false;

  /**
   * As {@link MongoReplicaSet#seed}. Collections that its scripts shard are sharded for each class.
   */
  String[] seed() default {};

  /** Options for the mongods of the shards, such as {@code notablescan}. */
  String[] mongodOptions() default {};

  /** Server parameters for each mongod. {@code enableTestCommands=1} also reaches the routers. */
  String[] setParameters() default {};

  /** As {@link MongoReplicaSet#uriProperties}. */
  String[] uriProperties() default {};
}
