package io.setkeeper.simulator.migration;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.keeper.SidecarObserver;
import io.setkeeper.simulator.mark.MigrationMarks;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An operator of the source that removes the members that it does not know. The user stops it when
 * a sidecar says so, and runs the printed command.
 */
final class SourceAutomation implements SidecarObserver {
  private static final Pattern RETRY =
      Pattern.compile(Pattern.quote(Annotations.JOIN_RETRY) + "='?(\\d+)");

  /** A sidecar misses a removal if a fault has kept it from recording the addition. */
  private static final int MOST_REMOVALS = 10;

  private final SimulatedCluster cluster;
  private final long period;
  private boolean runs = true;
  private int removals;

  SourceAutomation(SimulatedCluster cluster, SeededRandom random) {
    this.cluster = cluster;
    this.period = random.oneOf(List.of(1_000L, 5_000L, 10_000L));
    cluster.observe(this);
    cluster.after(period, this::reconcile);
  }

  boolean runs() {
    return runs;
  }

  void stop() {
    runs = false;
  }

  private void reconcile() {
    if (runs) {
      cluster.source().running().stream()
          .filter(it -> it.writable() && !it.frozen())
          .forEach(this::removePods);
      cluster.after(period, this::reconcile);
    }
  }

  private void removePods(SimulatedMongod primary) {
    ReplicaSetConfig from = primary.config().orElseThrow();
    ReplicaSetConfig to = from.without(it -> !cluster.source().includes(it));
    if (!to.equals(from)) {
      primary.reconfig(from, to, this::count);
    }
  }

  private void count(Outcome outcome) {
    if (outcome instanceof Outcome.Done) {
      cluster.traceFault("the source's automation removes the pods");
      if (++removals > MOST_REMOVALS) {
        cluster.violates(
            new Violation(
                "yields-to-automation",
                "the pods were added and removed %d times".formatted(removals)));
      }
    }
  }

  @Override
  public void decided(Snapshot snapshot, Decision decision) {
    Matcher printed = RETRY.matcher(decision.reason().why());
    if (decision instanceof Decision.Refuse && printed.find()) {
      OptionalInt value = OptionalInt.of(Integer.parseInt(printed.group(1)));
      cluster.after(period, () -> retry(value));
    }
  }

  private void retry(OptionalInt value) {
    Join.Request now = cluster.statefulSet().annotations().join();
    if (cluster.api().isUp() && !now.retry().equals(value)) {
      stop();
      cluster.annotate(
          "the automation is stopped, and a retry requested",
          it -> it.withJoin(new Join.Request(now.seeds(), now.replicaSetId(), now.phase(), value)));
      cluster.marks().reached(MigrationMarks.RETRIED);
    }
  }
}
