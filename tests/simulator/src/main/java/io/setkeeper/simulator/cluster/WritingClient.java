package io.setkeeper.simulator.cluster;

import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.time.SeededRandom;
import io.setkeeper.simulator.time.VirtualTime;
import java.util.List;
import java.util.function.Supplier;

/**
 * The simulated application. It writes with {@code w: "majority"} all the time, to any member that
 * accepts writes.
 */
public final class WritingClient {
  private static final long QUICKEST = 200;
  private static final long SLOWEST = 1_000;

  private final Supplier<List<SimulatedMongod>> running;
  private final VirtualTime timeline;
  private final SeededRandom random;
  private long number;

  public WritingClient(
      Supplier<List<SimulatedMongod>> running, VirtualTime timeline, SeededRandom random) {
    this.running = running;
    this.timeline = timeline;
    this.random = random;
    next();
  }

  private void next() {
    timeline.after(random.between(QUICKEST, SLOWEST), this::write);
  }

  private void write() {
    List<SimulatedMongod> primaries =
        running.get().stream().filter(m -> m.writable() && !m.frozen()).toList();
    if (!primaries.isEmpty()) {
      random.oneOf(primaries).write(++number, ack -> {});
    }
    next();
  }
}
