package io.setkeeper.system;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The limits on the connections of a listener: their number, and the time until each has sent an
 * acceptable request.
 *
 * <p>A real client sends its request at once. So at the limit, a new connection displaces the
 * oldest one that is not established, and those who only hold connections open lock nobody out. An
 * established connection is never closed here. If all are established, the new one is refused.
 */
public final class ConnectionLimit {
  private final int most;
  private final Duration timeout;
  private final Set<Slot> oldestFirst = new LinkedHashSet<>();

  /**
   * @param timeout after this time, a connection that is not established is closed
   */
  public ConnectionLimit(int most, Duration timeout) {
    this.most = most;
    this.timeout = timeout;
  }

  /** Counts a new connection until its slot is closed. Empty if it was refused and closed. */
  public Optional<Slot> admit(Closeable connection) {
    Slot slot = new Slot(connection);
    add(slot).ifPresent(Slot::disconnect);
    return Optional.of(slot).filter(Slot::startTimer);
  }

  /** Returns the slot that has to go, which is the new one if all others are established. */
  private synchronized Optional<Slot> add(Slot slot) {
    oldestFirst.add(slot);
    if (oldestFirst.size() <= most) {
      return Optional.empty();
    }
    Optional<Slot> displaced = oldestFirst.stream().filter(it -> !it.pending.isDone()).findFirst();
    displaced.ifPresent(oldestFirst::remove);
    return displaced;
  }

  private synchronized void remove(Slot slot) {
    oldestFirst.remove(slot);
  }

  /** The place of one connection. Closing it frees the place, and leaves the connection alone. */
  public final class Slot implements AutoCloseable {
    private final Closeable connection;
    private final CompletableFuture<Boolean> pending = new CompletableFuture<>();

    private Slot(Closeable connection) {
      this.connection = connection;
    }

    /** Records that the request has arrived. From now on, the connection may stay open. */
    public void establish() {
      pending.complete(true);
    }

    /** Returns false if the connection is closed already. */
    private boolean startTimer() {
      var _ =
          pending
              .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
              .exceptionally(_ -> {
                disconnect();
                return false;
              });
      return !pending.isDone();
    }

    private void disconnect() {
      close();
      try {
        connection.close();
      } catch (IOException _) {
        // Its client has gone already.
      }
    }

    @Override
    public void close() {
      remove(this);
      pending.complete(false);
    }
  }
}
