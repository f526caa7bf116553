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
 * Gives the tests of a class a MongoDB replica set on this machine. A constructor or a method gets
 * it as a parameter of the type {@link ReplicaSet}:
 *
 * <pre>
 *   &#64;MongoReplicaSet
 *   class OrdersTest {
 *     &#64;Test
 *     void anOrderSurvivesAFailover(ReplicaSet set) {
 *       try (MongoClient client = MongoClients.create(set.uri())) {
 *         …
 *         set.kill(set.primary());
 *         …
 *       }
 *     }
 *   }
 * </pre>
 *
 * <p>The first class starts the set. Later classes that ask for the same get the same set, with its
 * databases dropped and its seed data restored. It ends with the tests. Static methods get it from
 * {@link ReplicaSet#of}. Classes that share a set never run in parallel.
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(MongoExtension.class)
@ResourceLock("io.setkeeper.junit")
public @interface MongoReplicaSet {
  /** The number of members, 1 to 50. */
  int members() default 3;

  /**
   * What runs as mongod, by the rules of {@code setkeeper up --mongod}: {@code auto} (the mongod on
   * the PATH, or a download from MongoDB or conda-forge, or the stand-in), {@code standin}, a path,
   * or a version such as {@code 8.0}. If it is empty, the variable {@code SETKEEPER_MONGOD}
   * decides, or else {@code auto}.
   */
  String mongod() default "";

  /** The default database in the connection string. If it is empty, the string names none. */
  String database() default "";

  /** The port of the first member. The others get the next ones. With 0, free ports are found. */
  int port() default 0;

  /** Whether the set requires authentication. The connection string has it. Needs a real mongod. */
  boolean auth() default false;

  /**
   * The data with which each class begins, by the rules of {@code setkeeper up --seed}: scripts,
   * mongodump's files, exports, or directories with them, such as {@code src/test/resources/seed}.
   */
  String[] seed() default {};

  /** Options for mongod, such as {@code notablescan} or {@code profile=2}. */
  String[] mongodOptions() default {};

  /** Server parameters for mongod, such as {@code enableTestCommands=1}. */
  String[] setParameters() default {};

  /**
   * System properties that have the connection string from the class's {@code @BeforeAll} methods
   * to its end. The set is kept as with {@link ReplicaSet#of}.
   */
  String[] uriProperties() default {};
}
