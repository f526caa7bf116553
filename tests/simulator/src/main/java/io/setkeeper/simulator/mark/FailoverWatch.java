package io.setkeeper.simulator.mark;

import io.setkeeper.simulator.mongod.Entry;
import io.setkeeper.simulator.mongod.Observer;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The observer that marks a run in which writes resume soon after a primary went silent. */
public final class FailoverWatch implements Observer {
  private static final long QUICK = 7_000;

  private final Marks marks;
  private final LongSupplier now;
  private Optional<SimulatedMongod> last = Optional.empty();
  private long lastAt;

  /**
   * @param now the virtual time in milliseconds since the start of the run
   */
  public FailoverWatch(Marks marks, LongSupplier now) {
    this.marks = marks;
    this.now = now;
  }

  @Override
  public void acknowledged(SimulatedMongod primary, Entry entry) {
    if (now.getAsLong() - lastAt <= QUICK
        && last.filter(
                former -> former.frozen() && former.writable() && former.term() < primary.term())
            .isPresent()) {
      marks.reached(ExpectedMarks.QUICK_FAILOVER);
    }
    last = Optional.of(primary);
    lastAt = now.getAsLong();
  }
}
