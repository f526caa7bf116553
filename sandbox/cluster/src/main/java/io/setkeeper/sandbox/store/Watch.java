package io.setkeeper.sandbox.store;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A stream of events, ordered by version, for a single reader. */
public final class Watch implements AutoCloseable {
  /**
   * The longest backlog. A reader that falls further behind is disconnected, and must start again
   * with a list.
   */
  private static final int LONGEST_QUEUE = 100_000;

  private final BlockingQueue<WatchEvent> queue = new LinkedBlockingQueue<>(LONGEST_QUEUE);
  private final Consumer<Watch> onClose;
  private volatile boolean closed;

  Watch(Consumer<Watch> onClose) {
    this.onClose = onClose;
  }

  /**
   * Waits for the next event.
   *
   * @param timeout the maximum time to wait
   * @return the event; empty if the time is over or the watch is {@link #closed()}
   */
  public Optional<WatchEvent> next(Duration timeout) throws InterruptedException {
    if (closed && queue.isEmpty()) {
      return Optional.empty();
    }
    return Optional.ofNullable(queue.poll(timeout.toMillis(), TimeUnit.MILLISECONDS));
  }

  /** Waits for the next event without a time limit. An interrupt ends the wait. */
  public WatchEvent next() throws InterruptedException {
    return queue.take();
  }

  /** Whether the watch is closed and gets no more events. */
  public boolean closed() {
    return closed;
  }

  void offer(WatchEvent event) {
    if (!closed && !queue.offer(event)) {
      close();
    }
  }

  @Override
  public void close() {
    closed = true;
    onClose.accept(this);
  }
}
