package io.setkeeper.remote.cluster;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.Timeouts;
import io.setkeeper.observe.AddressResolver;
import io.setkeeper.observe.RemoteSnapshotReader;
import io.setkeeper.remote.CommandException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;

/**
 * The reader of a replica set's state from outside its pods. In a cluster, it reaches the mongods
 * through the API server's port-forward, or at their pods' addresses if it refuses that. In a
 * sandbox, it uses these addresses.
 */
public final class SetReader implements AutoCloseable {
  private static final int REPETITIONS = 2;
  private static final AddressResolver TO_THE_SANDBOX =
      new AddressResolver() {
        @Override
        public Optional<HostPort> to(Pod pod) {
          return POD_ADDRESS.to(pod);
        }

        @Override
        public Timeouts timeouts() {
          return Timeouts.HERE;
        }
      };

  private final MongoSet set;
  private final RemoteSnapshotReader reader;
  private final Optional<Forwards> forwards;
  private final AtomicBoolean isFirstRead = new AtomicBoolean(true);

  private SetReader(MongoSet set, RemoteSnapshotReader reader, Optional<Forwards> forwards) {
    this.set = set;
    this.reader = reader;
    this.forwards = forwards;
  }

  /**
   * Opens a reader. It sends no request to the members yet.
   *
   * @param kube is not closed before this reader
   * @param access the credentials and TLS settings for the mongods
   * @throws CommandException if the StatefulSet no longer exists, or if the API server does not
   *     answer
   * @throws IllegalArgumentException if a file that {@code access} names is not valid
   */
  public static SetReader open(
      Kube kube, RuntimeTarget runtime, MongoSet set, MongodAccess access) {
    if (runtime.isLocal()) {
      return new SetReader(
          set, reader(kube, set, access, List.of(TO_THE_SANDBOX)), Optional.empty());
    }
    Forwards forwards = new Forwards(kube, set.namespace());
    return new SetReader(
        set,
        reader(kube, set, access, List.of(forwards, forwards.bypass())),
        Optional.of(forwards));
  }

  private static RemoteSnapshotReader reader(
      Kube kube, MongoSet set, MongodAccess access, List<AddressResolver> resolvers) {
    try {
      return RemoteSnapshotReader.open(
              kube.client(), set.namespace(), set.name(), access, resolvers)
          .orElseThrow(set::gone);
    } catch (IllegalStateException e) {
      throw new CommandException("The replica set can't be read: " + e.getMessage(), "Try again");
    }
  }

  /** Reads the present state. This takes seconds if a member does not answer. */
  public Snapshot snapshot() {
    Snapshot snapshot = reader.snapshot();
    // The first read also opens the connections, which takes long far away or on a busy machine.
    int repetitions = isFirstRead.getAndSet(false) ? REPETITIONS : 0;
    for (int i = 0; i < repetitions && mayStillConnect(snapshot); i++) {
      snapshot = reader.snapshot();
    }
    return afterOutage(snapshot);
  }

  /** An outage of the API server breaks all port-forwards, which says nothing about the members. */
  private Snapshot afterOutage(Snapshot first) {
    Snapshot snapshot = first;
    try {
      while (hasSilentPod(snapshot) && forwards.filter(Forwards::wereInterrupted).isPresent()) {
        Thread.sleep(Duration.ofSeconds(1));
        snapshot = reader.snapshot();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return snapshot;
  }

  private static boolean hasSilentPod(Snapshot snapshot) {
    return snapshot.pods().stream()
        .anyMatch(pod -> pod.running() && snapshot.mongod(pod.name()) instanceof Mongod.Unknown);
  }

  private boolean mayStillConnect(Snapshot snapshot) {
    return snapshot.pods().stream()
        .filter(pod ->
            snapshot.mongod(pod.name()) instanceof Mongod.Unknown it && !it.access().isLasting())
        .filter(pod -> pod.placement().unreportedSince().isEmpty()) // a dead node forwards nothing
        .anyMatch(pod -> forwards.filter(it -> it.isOpen(pod.name())).isPresent());
  }

  /**
   * Sends something to the mongod of one pod.
   *
   * @param request returns empty if there was no answer
   */
  public <T> Optional<T> send(Pod pod, BiFunction<Mongods, HostPort, Optional<T>> request) {
    return reader.send(pod, request);
  }

  /** Whether a mongod requires authentication, and the command has no credentials. */
  public boolean lacksCredentials() {
    return reader.lacksCredentials();
  }

  /**
   * Reads the present state for a caller that needs an answer from at least one member.
   *
   * @throws CommandException if no member could be reached because port-forward is not allowed
   */
  public Snapshot requireSnapshot() {
    Snapshot snapshot = snapshot();
    if (!snapshot.mongods().isEmpty()
        && snapshot.mongods().values().stream().allMatch(Mongod.Unknown.class::isInstance)) {
      forwards.flatMap(Forwards::denial).ifPresent(why -> denied(set, why));
    }
    return snapshot;
  }

  private static void denied(MongoSet set, String why) {
    throw new CommandException(
        "No mongod of statefulset/%s can be reached: %s".formatted(set.name(), why),
        Forwards.REMEDY);
  }

  @Override
  public void close() {
    reader.close();
    forwards.ifPresent(Forwards::close);
  }
}
