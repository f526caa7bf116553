package io.setkeeper.junit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A replica set that all classes share whose annotations ask for the same. */
final class SharedSet {
  private static final Map<List<String>, SharedSet> RUNNING = new HashMap<>();

  private static final String STAND_IN =
      """
      ********************************************************************************
      WARNING: these tests do NOT run on MongoDB, but on Setkeeper's stand-in.
      It has no transactions, no change streams and no logins, and answers some
      queries differently. To get a real mongod, or else a failure, name a release:
      @MongoReplicaSet(mongod = "8.0"), or SETKEEPER_MONGOD=8.0
      ********************************************************************************\
      """;

  private final Sandbox sandbox;
  private final ReplicaSet set;
  private final Optional<String> warning;
  private volatile boolean kept;

  private SharedSet(Sandbox sandbox, MongoReplicaSet wanted) {
    this.sandbox = sandbox;
    this.set = new ReplicaSet(sandbox);
    this.warning = set.isStandIn() ? Optional.of(STAND_IN) : Optional.empty();
    warning.ifPresent(System.err::println);
    if (wanted.seed().length > 0) {
      sandbox.ask("save");
    }
  }

  /** Returns the set, and starts it if it does not run. */
  static synchronized SharedSet of(MongoReplicaSet wanted) {
    return RUNNING.computeIfAbsent(
        options(wanted),
        options -> {
          Sandbox sandbox = Sandbox.start(options);
          try {
            return new SharedSet(sandbox, wanted);
          } catch (RuntimeException e) {
            sandbox.close();
            throw e;
          }
        });
  }

  /** Returns the set if it runs. */
  static synchronized Optional<SharedSet> running(MongoReplicaSet wanted) {
    return Optional.ofNullable(RUNNING.get(options(wanted)));
  }

  /** Ends the set, unless it is kept. */
  static synchronized void release(MongoReplicaSet wanted) {
    running(wanted)
        .filter(shared -> !shared.kept)
        .ifPresent(
            shared -> {
              RUNNING.remove(options(wanted));
              shared.sandbox.close();
            });
  }

  /** The options of {@code setkeeper up}. */
  private static List<String> options(MongoReplicaSet wanted) {
    return Stream.of(
            option("--replicas", Integer.toString(wanted.members())),
            option("--mongod", wanted.mongod()),
            option("--database", wanted.database()),
            option("--port", wanted.port() == 0 ? "" : Integer.toString(wanted.port())),
            wanted.auth() ? Stream.of("--auth") : Stream.<String>empty(),
            option("--seed", wanted.seed()),
            option("--mongod-option", wanted.mongodOptions()),
            option("--set-parameter", wanted.setParameters()))
        .flatMap(words -> words)
        .toList();
  }

  private static Stream<String> option(String name, String... values) {
    return Stream.of(values).filter(value -> !value.isEmpty()).map(value -> name + "=" + value);
  }

  ReplicaSet set() {
    return set;
  }

  Optional<String> warning() {
    return warning;
  }

  /**
   * Keeps the set for an application that outlives a class. Spring caches its contexts beyond
   * JUnit's run, and closes them as the JVM exits. The set ends after that, with its input.
   */
  ReplicaSet keep() {
    kept = true;
    return set;
  }

  /**
   * Prepares the set for the next class. A cached application does not create its indexes again.
   */
  void clean() {
    if (kept) {
      set.awaitHealthy();
      set.reset();
    } else {
      set.clean();
    }
  }
}
