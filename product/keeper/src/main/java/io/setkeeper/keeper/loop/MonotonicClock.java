package io.setkeeper.keeper.loop;

import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * A monotonic clock, for durations and time-outs. They must not change when a node corrects its
 * time. The first instants are near the time of day, but they mean nothing to other processes.
 */
public final class MonotonicClock implements InstantSource {
  private final Instant start;
  private final long startNanos;
  private final LongSupplier nanos;

  /**
   * @param start the first instant that the clock shows
   * @param nanos as {@link System#nanoTime}
   */
  MonotonicClock(Instant start, LongSupplier nanos) {
    this.start = start;
    this.nanos = nanos;
    this.startNanos = nanos.getAsLong();
  }

  /** A clock that starts at the current time of day. */
  public static MonotonicClock system() {
    return new MonotonicClock(InstantSource.system().instant(), System::nanoTime);
  }

  @Override
  public Instant instant() {
    return start.plusNanos(nanos.getAsLong() - startNanos);
  }
}
