package io.setkeeper.sandbox.kinds;

import io.setkeeper.sandbox.store.GarbageCollector;
import io.setkeeper.sandbox.store.ObjectStore;
import java.nio.file.Path;
import java.time.Clock;

/**
 * The objects of a sandbox together with the built-in behaviour of a cluster: admission, garbage
 * collection and namespace handling. Closing the cluster stops all of it.
 */
public final class Cluster implements AutoCloseable {
  private final ObjectStore store;
  private final GarbageCollector collector;
  private final Housekeeping housekeeping;

  private Cluster(ObjectStore store, Clock clock) {
    this.store = store;
    collector = GarbageCollector.start(store);
    housekeeping = Housekeeping.start(store, clock);
  }

  /**
   * Opens the objects of a sandbox, and creates those that every cluster has from the start.
   *
   * @param state the sandbox's directory; the objects are in its directory {@code objects}
   * @param block the first three numbers of the sandbox's addresses, such as {@code 127.3.4};
   *     services get the last 55 addresses
   * @throws java.io.UncheckedIOException the directory can't be read or written
   */
  public static Cluster open(Path state, String block, Clock clock) {
    ObjectStore store =
        ObjectStore.open(state.resolve("objects"), Kinds.all(), new ClusterAdmission(block), clock);
    Bootstrap.namespaces(store);
    return new Cluster(store, clock);
  }

  /** The store of all objects. */
  public ObjectStore store() {
    return store;
  }

  @Override
  public void close() {
    housekeeping.close();
    collector.close();
    store.close();
  }
}
