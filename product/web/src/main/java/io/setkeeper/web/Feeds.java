package io.setkeeper.web;

import io.setkeeper.remote.CommandException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Values that are read while somebody looks at them. A look never waits: it returns the last
 * reading, and asks for the next. Each value has its own thread, so a slow one holds up no other,
 * and all tabs share its readings.
 */
final class Feeds<K, V> implements AutoCloseable {
  /** The pause grows with each failure up to this factor: a reading may run a credential plugin. */
  private static final int MOST_PAUSES = 6;

  /** The reader of one value. It is closed when nobody looks any more. */
  interface Source<V> extends AutoCloseable {
    V read() throws InterruptedException;

    @Override
    default void close() {}
  }

  /**
   * What is known. Both parts are empty until the first reading ends.
   *
   * @param value that of the last reading that succeeded
   * @param failure that of the last reading
   */
  record Latest<V>(Optional<V> value, Optional<CommandException> failure) {
    boolean isUnread() {
      return value.isEmpty() && failure.isEmpty();
    }
  }

  private final Map<K, Feed> feeds = new ConcurrentHashMap<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Duration pause;
  private final Duration idle;
  private final Function<K, Source<V>> open;

  /**
   * Creates the feeds. Nothing is read yet.
   *
   * @param pause the least time between two readings of a value
   * @param idle the time without a look after which a value is forgotten
   */
  Feeds(Duration pause, Duration idle, Function<K, Source<V>> open) {
    this.pause = pause;
    this.idle = idle;
    this.open = open;
  }

  Latest<V> look(K key) {
    Optional.ofNullable(feeds.get(key)).ifPresent(feed -> feed.looks.release());
    return feeds.computeIfAbsent(key, this::start).latest;
  }

  private Feed start(K key) {
    Feed feed = new Feed();
    threads.execute(() -> feed.run(key));
    return feed;
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }

  private final class Feed {
    private final Semaphore looks = new Semaphore(0);
    private volatile Latest<V> latest = new Latest<>(Optional.empty(), Optional.empty());

    void run(K key) {
      try (Source<V> source = open.apply(key)) {
        int pauses = 1;
        do {
          latest = read(source);
          pauses = latest.failure().isEmpty() ? 1 : Math.min(MOST_PAUSES, pauses + 1);
          Thread.sleep(pause.multipliedBy(pauses));
          looks.drainPermits();
        } while (looks.tryAcquire(idle.toMillis(), TimeUnit.MILLISECONDS));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } finally {
        feeds.remove(key);
      }
    }

    private Latest<V> read(Source<V> source) throws InterruptedException {
      try {
        return new Latest<>(Optional.of(source.read()), Optional.empty());
      } catch (RuntimeException e) {
        if (threads.isShutdown()) {
          return latest;
        }
        return new Latest<>(latest.value(), Optional.of(FailureJson.explained(e)));
      }
    }
  }
}
