package io.setkeeper.junit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A replica set or a sharded cluster that all classes share whose annotations ask for the same. */
final class Deployment {
  private static final Map<List<String>, Deployment> RUNNING = new HashMap<>();

  private static final String STAND_IN =
      """
      ********************************************************************************
      WARNING: these tests do NOT run on MongoDB, but on Setkeeper's stand-in.
      It has no transactions, no change streams and no authentication, and answers some
      queries differently. To require a real mongod, specify a version:
      @MongoReplicaSet(mongod = "8.0"), or SETKEEPER_MONGOD=8.0
      ********************************************************************************\
      """;

  private final Sandbox sandbox;
  private final String uri;
  private final Object view;
  private final Optional<String> warning;
  private volatile boolean kept;
  private boolean disturbed;

  private Deployment(Sandbox sandbox, Wanted wanted) {
    this.sandbox = sandbox;
    this.uri = sandbox.ask("uri");
    this.view = wanted.type() == ReplicaSet.class ? new ReplicaSet(this) : new ShardedCluster(this);
    this.warning =
        Boolean.parseBoolean(sandbox.ask("standin")) ? Optional.of(STAND_IN) : Optional.empty();
    warning.ifPresent(System.err::println);
    if (wanted.hasSeed()) {
      sandbox.ask("save");
    }
  }

  /** Returns the deployment, and starts it if it does not run. */
  static synchronized Deployment of(Wanted wanted) {
    return RUNNING.computeIfAbsent(
        wanted.options(),
        options -> {
          Sandbox sandbox = Sandbox.start(options);
          try {
            return new Deployment(sandbox, wanted);
          } catch (RuntimeException e) {
            sandbox.close();
            throw e;
          }
        });
  }

  /** Returns the deployment if it runs. */
  static synchronized Optional<Deployment> running(Wanted wanted) {
    return Optional.ofNullable(RUNNING.get(wanted.options()));
  }

  /** Ends the deployment, unless it is kept. */
  static synchronized void release(Wanted wanted) {
    running(wanted)
        .filter(shared -> !shared.kept)
        .ifPresent(shared -> {
          RUNNING.remove(wanted.options());
          shared.sandbox.close();
        });
  }

  /** The object that tests get. */
  <T> T as(Class<T> type) {
    return type.cast(view);
  }

  String uri() {
    return uri;
  }

  String ask(String request) {
    return sandbox.ask(request);
  }

  List<String> names(String request) {
    return List.of(ask(request).split(" ", -1));
  }

  void disturb(String request) {
    disturbed = true;
    ask(request);
  }

  ReplicaSet.Partition partition(String pod) {
    disturb("freeze " + pod);
    return () -> ask("thaw " + pod);
  }

  void awaitHealthy() {
    ask("healthy");
    disturbed = false;
  }

  /** Repairs what a test has done to the pods. */
  void repair() {
    if (disturbed) {
      awaitHealthy();
    }
  }

  void reset() {
    repair();
    ask("reset");
  }

  Optional<String> warning() {
    return warning;
  }

  /**
   * Keeps it for an application that outlives a class. Spring caches its contexts beyond JUnit's
   * run, and closes them as the JVM exits. It ends after that, with its input.
   */
  Deployment keep() {
    kept = true;
    return this;
  }

  /**
   * Prepares the data for the next class. A cached application does not create its indexes again.
   */
  void clean() {
    if (kept) {
      awaitHealthy();
      reset();
    } else {
      ask("clean");
      disturbed = false;
    }
  }
}
