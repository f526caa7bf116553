package io.setkeeper.simulator.migration;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.cluster.SourceSet;
import io.setkeeper.simulator.keeper.SidecarObserver;
import io.setkeeper.simulator.mark.MigrationMarks;
import java.util.List;

/** The invariants that protect a source and its clients, and the marks of its reconfigs. */
final class MigrationInvariants implements SidecarObserver {
  private static final String UNAFFECTED = "source-unaffected";

  private final SimulatedCluster cluster;
  private final SourceSet source;

  MigrationInvariants(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.source = cluster.source();
  }

  @Override
  public void acts(Snapshot snapshot, Action action, long readStart) {
    Action sent = action instanceof Action.OnSource on ? on.action() : action;
    if (sent instanceof Action.Reconfig(var from, var to)) {
      check(from, to);
      mark(from, to);
    } else if (sent instanceof Action.StepDown
        && !cluster.api().wasRequested(Join.Phase::takesOver)) {
      violates(UNAFFECTED, "the source's primary is asked to step down");
    }
  }

  private void check(ReplicaSetConfig from, ReplicaSetConfig to) {
    if (!to.failover().equals(from.failover()) && !ofSource(to).isEmpty()) {
      violates(UNAFFECTED, "the source's timeouts change");
    }
    if (cluster.api().wasRequested(Join.Phase::takesOver)) {
      return;
    }
    if (!ofSource(to).equals(ofSource(from)) || !to.voters().equals(from.voters())) {
      violates(UNAFFECTED, "a vote or a member of the source changes before the take-over");
    }
    if (!cluster.api().wasRequested(Join.Phase.ANNOUNCE::equals)
        && !to.without(source::includes).members().stream().allMatch(Member::hidden)) {
      violates(UNAFFECTED, "a pod becomes visible to the source's clients");
    }
  }

  private void mark(ReplicaSetConfig from, ReplicaSetConfig to) {
    if (ofSource(to).size() > ofSource(from).size()) {
      cluster.marks().reached(MigrationMarks.ARBITER_RETURNS);
    }
    if (ofSource(from).stream().filter(Member::voting).count() == Policy.MAX_VOTERS
        && to.voters().size() < Policy.MAX_VOTERS) {
      cluster.marks().reached(MigrationMarks.SEVEN_VOTERS);
    }
  }

  private List<Member> ofSource(ReplicaSetConfig config) {
    return config.members().stream().filter(source::includes).toList();
  }

  private void violates(String invariant, String what) {
    cluster.violates(new Violation(invariant, what));
  }
}
