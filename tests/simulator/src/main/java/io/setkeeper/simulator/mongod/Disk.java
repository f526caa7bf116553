package io.setkeeper.simulator.mongod;

import io.setkeeper.core.stall.ProgressSample.Calls;
import io.setkeeper.core.stall.ProgressSample.Device;
import io.setkeeper.core.stall.ProgressSample.Io;
import io.setkeeper.core.stall.ProgressSample.Space;
import io.setkeeper.simulator.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The disk under the mongods of one place, with WiredTiger's counters for it. A stall shows in the
 * counters only once mongod tries to write.
 */
public final class Disk {
  /** What a disk is doing. */
  public enum State {
    WORKS,
    /** Only the counters show this: replication is as fast as before. */
    SLOW,
    STALLED,
    /** The journal waits behind the data of a long checkpoint. */
    CHECKPOINT,
    /** The same without an allowance: only the device's counters show that the disk works. */
    SATURATED,
    /** The disk and mongod work, but the sidecar's samples time out. */
    UNSAMPLED
  }

  /** A state of the disk, and whether a user has run {@code fsyncLock}. */
  public record Period(long since, State state, boolean locked) {
    /** Returns whether writes become durable. */
    public boolean works() {
      return !locked
          && state != State.STALLED
          && state != State.CHECKPOINT
          && state != State.SATURATED;
    }
  }

  private static final long DEVICE_BYTES = 20L << 30;

  static final Space SPACE = new Space(DEVICE_BYTES - (64L << 20), 10L << 30);

  private static final long CHECKPOINT_BYTES = 400L << 20;
  private static final long SATURATED_BYTES_PER_MILLI = 3_000;

  private final VirtualTime timeline;
  private final List<Period> periods = new ArrayList<>(List.of(new Period(0, State.WORKS, false)));
  private final List<Runnable> waiting = new ArrayList<>();
  private boolean hasPendingWrite;
  private long countedAt;
  private long syncs;
  private Duration syncTime = Duration.ZERO;
  private long dataBytes;
  private long deviceBytes;

  Disk(VirtualTime timeline) {
    this.timeline = timeline;
  }

  public Period now() {
    return periods.getLast();
  }

  /** Returns whether something was true at any time since a moment. */
  public boolean was(Predicate<Period> test, long moment) {
    for (Period period : periods.reversed()) {
      if (test.test(period) || period.since() < moment) {
        return test.test(period);
      }
    }
    return false;
  }

  public void set(State state) {
    dataBytes += state == State.CHECKPOINT ? CHECKPOINT_BYTES : 0;
    change(state, now().locked());
  }

  /** Runs {@code fsyncLock} or {@code fsyncUnlock}. */
  public void lock(boolean locked) {
    change(now().state(), locked);
  }

  private void change(State state, boolean locked) {
    count();
    periods.add(new Period(timeline.now(), state, locked));
    if (now().works()) {
      hasPendingWrite = false;
      List<Runnable> due = List.copyOf(waiting);
      waiting.clear();
      due.forEach(Runnable::run);
    }
  }

  /** Tries to write, and returns whether that has become durable. */
  boolean write() {
    hasPendingWrite = !now().works();
    return !hasPendingWrite;
  }

  /** Runs something now, or when writes become durable again. */
  public void whenWritten(Runnable what) {
    if (write()) {
      what.run();
    } else {
      waiting.add(what);
    }
  }

  Duration latency() {
    return Duration.ofMillis(now().state() == State.SLOW ? 400 : 2);
  }

  private void count() {
    long more = now().works() ? Math.ceilDiv(timeline.now() - countedAt, 500) : 0;
    syncs += more;
    if (now().state() == State.SATURATED) {
      deviceBytes += (timeline.now() - countedAt) * SATURATED_BYTES_PER_MILLI;
    }
    syncTime = syncTime.plus(latency().multipliedBy(more));
    countedAt = timeline.now();
  }

  Map<String, Device> devices() {
    return Map.of("vdb", new Device(DEVICE_BYTES, 0, syncs, deviceBytes));
  }

  Io counters() {
    count();
    boolean checkpoint = now().state() == State.CHECKPOINT || now().state() == State.SATURATED;
    int active = checkpoint || (hasPendingWrite && now().state() == State.STALLED) ? 1 : 0;
    Calls idle = new Calls(syncs, 0);
    Calls fsyncs = new Calls(syncs, active);
    return new Io(syncs, syncTime, syncs + active, dataBytes, checkpoint, idle, idle, fsyncs);
  }
}
