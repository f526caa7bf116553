package io.setkeeper.junit;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * What the annotation of a class asks for.
 *
 * @param type {@link ReplicaSet} or {@link ShardedCluster}
 * @param options those of {@code setkeeper up}
 */
record Wanted(Class<?> type, List<String> options, int port, List<String> uriProperties) {

  /** The annotation of a class, or of a class around it. */
  static Wanted by(Class<?> testClass) {
    for (Class<?> type = testClass; type != null; type = type.getEnclosingClass()) {
      Optional<Wanted> found = on(type);
      if (found.isPresent()) {
        return found.get();
      }
    }
    throw new IllegalStateException(
        testClass + " has no annotation @MongoReplicaSet or @MongoShardedCluster");
  }

  /** Does the same for a caller that needs one of the two types. */
  static Wanted by(Class<?> testClass, Class<?> type) {
    Wanted wanted = by(testClass);
    if (wanted.type != type) {
      throw new IllegalStateException(
          "%s has @Mongo%2$s: use the type %2$s instead of %3$s"
              .formatted(testClass, wanted.type.getSimpleName(), type.getSimpleName()));
    }
    return wanted;
  }

  /** The annotation of a class itself. One that it declares wins over one that it inherits. */
  static Optional<Wanted> on(Class<?> type) {
    Optional<Wanted> set =
        AnnotationSupport.findAnnotation(type, MongoReplicaSet.class).map(Wanted::of);
    Optional<Wanted> cluster =
        AnnotationSupport.findAnnotation(type, MongoShardedCluster.class).map(Wanted::of);
    if (set.isEmpty() || cluster.isEmpty()) {
      return set.or(() -> cluster);
    }
    boolean declaresSet = type.getDeclaredAnnotation(MongoReplicaSet.class) != null;
    if (declaresSet == (type.getDeclaredAnnotation(MongoShardedCluster.class) != null)) {
      throw new IllegalStateException(
          type + " has @MongoReplicaSet and @MongoShardedCluster: declare one of them on it");
    }
    return declaresSet ? set : cluster;
  }

  private static Wanted of(MongoReplicaSet set) {
    return new Wanted(
        ReplicaSet.class,
        Stream.of(
                option("--replicas", Integer.toString(set.members())),
                forClients(set.database(), set.port(), set.auth(), set.seed()),
                forMongod(set.mongod(), set.mongodOptions(), set.setParameters()))
            .flatMap(words -> words)
            .toList(),
        set.port(),
        List.of(set.uriProperties()));
  }

  private static Wanted of(MongoShardedCluster cluster) {
    return new Wanted(
        ShardedCluster.class,
        Stream.of(
                option("--shards", Integer.toString(cluster.shards())),
                option("--routers", Integer.toString(cluster.routers())),
                option("--replicas", Integer.toString(cluster.members())),
                forClients(cluster.database(), cluster.port(), cluster.auth(), cluster.seed()),
                forMongod(cluster.mongod(), cluster.mongodOptions(), cluster.setParameters()))
            .flatMap(words -> words)
            .toList(),
        cluster.port(),
        List.of(cluster.uriProperties()));
  }

  private static Stream<String> forClients(String database, int port, boolean auth, String[] seed) {
    return Stream.of(
            option("--database", database),
            option("--port", port == 0 ? "" : Integer.toString(port)),
            auth ? Stream.of("--auth") : Stream.<String>empty(),
            option("--seed", seed))
        .flatMap(words -> words);
  }

  private static Stream<String> forMongod(String program, String[] options, String[] parameters) {
    return Stream.of(
            option("--mongod", program),
            option("--mongod-option", options),
            option("--set-parameter", parameters))
        .flatMap(words -> words);
  }

  private static Stream<String> option(String name, String... values) {
    return Stream.of(values).filter(value -> !value.isEmpty()).map(value -> name + "=" + value);
  }

  boolean hasSeed() {
    return options.stream().anyMatch(option -> option.startsWith("--seed="));
  }
}
