package io.setkeeper.simulator.time;

import java.time.Instant;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Objects;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The virtual clock, and the queue of the events that are due. Two events of the same moment run in
 * the order in which they were scheduled, so a run depends on nothing but its seed.
 *
 * <p>Most events are due within seconds. They wait in a ring that has a queue for each millisecond,
 * so scheduling an event costs the same however many wait. Later events wait in a heap. An event
 * moves into the ring as soon as its moment is within the ring's reach. That is before any event
 * can be scheduled directly for the same moment, so the order is kept.
 */
public final class VirtualTime {
  /** The start of every run. No rule depends on it. */
  public static final Instant BEGINNING = Instant.parse("2026-01-01T00:00:00Z");

  /** The reach of the ring in milliseconds, a power of two. */
  private static final int REACH = 1 << 14;

  private record Due(long at, long order, Runnable what) {}

  /** An event in the ring, in the queue of its millisecond. */
  private static final class Event {
    private final Runnable what;
    private @Nullable Event next;

    Event(Runnable what) {
      this.what = what;
    }
  }

  private final @Nullable Event[] first = new Event[REACH];
  private final @Nullable Event[] last = new Event[REACH];
  private final BitSet filled = new BitSet(REACH);
  private final PriorityQueue<Due> later =
      new PriorityQueue<>(Comparator.comparingLong(Due::at).thenComparingLong(Due::order));
  private long now;
  private long scheduled;

  /** The virtual time in milliseconds since the start of the run. */
  public long now() {
    return now;
  }

  /** The true time, as shown by a clock without skew. */
  public Instant instant() {
    return BEGINNING.plusMillis(now);
  }

  /**
   * Schedules an event in {@code millis} milliseconds. With 0 or less it runs at this moment, but
   * after the current event.
   */
  public void after(long millis, Runnable what) {
    long at = now + Math.max(0, millis);
    if (at - now < REACH) {
      add(at, what);
    } else {
      later.add(new Due(at, scheduled++, what));
    }
  }

  /**
   * Runs the next event. If none is due up to {@code until}, moves the clock to that moment and
   * returns false.
   */
  public boolean step(long until) {
    long next = next();
    if (next < 0 || next > until) {
      advance(Math.max(now, until));
      return false;
    }
    advance(next);
    take(slot(next)).run();
    return true;
  }

  /** Returns the moment of the next event, or -1 if there is none. */
  private long next() {
    int from = slot(now);
    int slot = filled.nextSetBit(from);
    if (slot < 0) {
      slot = filled.nextSetBit(0);
    }
    if (slot >= 0) {
      return now + ((slot - from) & (REACH - 1));
    }
    return later.isEmpty() ? -1 : later.element().at();
  }

  private void advance(long moment) {
    now = moment;
    while (!later.isEmpty() && later.element().at() - now < REACH) {
      Due due = later.remove();
      add(due.at(), due.what());
    }
  }

  private void add(long at, Runnable what) {
    int slot = slot(at);
    Event event = new Event(what);
    Event before = last[slot];
    if (before == null) {
      first[slot] = event;
      filled.set(slot);
    } else {
      before.next = event;
    }
    last[slot] = event;
  }

  private Runnable take(int slot) {
    Event event = Objects.requireNonNull(first[slot]);
    first[slot] = event.next;
    if (event.next == null) {
      last[slot] = null;
      filled.clear(slot);
    }
    return event.what;
  }

  private static int slot(long moment) {
    return (int) (moment & (REACH - 1));
  }
}
