package io.setkeeper.operations.storage.replace;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.Pod;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.SetClient;
import io.setkeeper.mongodb.StoredData;
import io.setkeeper.operations.storage.rescue.UnarchivedOplog;
import java.util.Optional;

/** What a replacement asks the members. */
public interface ReplaceClient extends AutoCloseable {
  /** Reads the present state. This takes seconds if a member does not answer. */
  ObservedSet read();

  /** The size of the data, as the primary reports it; empty if it does not. */
  Optional<StoredData> storedData(ObservedSet seen);

  /** The oldest entry of a member's oplog; empty if it does not answer. */
  Optional<OpTime> oplogStart(Pod pod);

  @Override
  default void close() {}

  /** The client of a real set. */
  static ReplaceClient of(SetClient client) {
    return new ReplaceClient() {
      @Override
      public ObservedSet read() {
        return client.read();
      }

      @Override
      public Optional<StoredData> storedData(ObservedSet seen) {
        return seen.anyPrimary().flatMap(_ -> client.storedData(seen));
      }

      @Override
      public Optional<OpTime> oplogStart(Pod pod) {
        return UnarchivedOplog.Starts.askedBy(client).of(pod);
      }

      @Override
      public void close() {
        client.close();
      }
    };
  }
}
