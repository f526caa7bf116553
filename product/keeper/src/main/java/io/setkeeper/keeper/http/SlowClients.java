package io.setkeeper.keeper.http;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The exchanges that wait for their clients, with limits on their number, bytes and time. The
 * oldest ones make room for new ones. Only the thread of the {@link Acceptor} uses this class.
 */
final class SlowClients {
  /** The bytes that each exchange can hold, whatever the others do. */
  private static final int SHARE = 1024;

  /** The bytes that all exchanges together can hold beyond their shares. */
  private static final int MOST_EXCESS = 512 * 1024;

  private record Entry(long sinceNanos, int excess) {}

  private final int most;
  private final long timeoutNanos;
  private final SequencedMap<Exchange, Entry> oldestFirst = new LinkedHashMap<>();
  private long excess;

  SlowClients(int most, Duration timeout) {
    this.most = most;
    this.timeoutNanos = timeout.toNanos();
  }

  /** Adds an exchange, or updates the bytes that it holds. It aborts others if they don't fit. */
  void hold(Exchange exchange, int bytes) {
    Entry before = oldestFirst.getOrDefault(exchange, new Entry(System.nanoTime(), 0));
    Entry now = new Entry(before.sinceNanos(), Math.max(0, bytes - SHARE));
    oldestFirst.put(exchange, now);
    excess += now.excess() - before.excess();
    if (oldestFirst.size() > most) {
      abort(oldestFirst.firstEntry().getKey());
    }
    while (excess > Math.max(MOST_EXCESS, now.excess())) {
      abort(
          oldestFirst.entrySet().stream()
              .filter(it -> it.getValue().excess() > 0 && !it.getKey().equals(exchange))
              .map(Map.Entry::getKey)
              .findFirst()
              .orElseThrow());
    }
  }

  void remove(Exchange exchange) {
    Entry entry = oldestFirst.remove(exchange);
    if (entry != null) {
      excess -= entry.excess();
    }
  }

  /** Aborts the exchanges whose time is up. Returns the nanoseconds until the next one's is. */
  long closeOverdue() {
    while (!oldestFirst.isEmpty()) {
      long left = timeoutNanos - ageOfOldest();
      if (left > 0) {
        return left;
      }
      abort(oldestFirst.firstEntry().getKey());
    }
    return Long.MAX_VALUE;
  }

  /** The time until a new exchange would displace none that is younger than this. */
  long nanosUntilRoom(Duration age) {
    return oldestFirst.size() < most ? 0 : age.toNanos() - ageOfOldest();
  }

  private long ageOfOldest() {
    return System.nanoTime() - oldestFirst.firstEntry().getValue().sinceNanos();
  }

  private void abort(Exchange exchange) {
    remove(exchange);
    exchange.abort();
  }
}
