package io.setkeeper.engine;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.sharding.ClusterPlanReason;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.status.ClusterStatusReader;
import io.setkeeper.status.DeploymentReader;
import io.setkeeper.status.StatusReader;
import io.setkeeper.status.risk.NodeZones;
import java.util.List;
import java.util.function.Function;

/** The reader of the {@link ToleranceNotes} about each replica set of a deployment. */
public record ToleranceReader(MongoDeployment deployment) {
  /** What the sets tolerate, as of the last reading of their status. */
  public List<StepReason> now(DeploymentReader reader) {
    NodeZones zones = new NodeZones(deployment.kube());
    return each(set -> {
      Snapshot snapshot =
          switch (reader) {
            case StatusReader one -> one.snapshot();
            case ClusterStatusReader cluster -> cluster.reader(set).snapshot();
          };
      return new ToleranceNotes(set.name(), zones.addTo(snapshot), isSandbox()).after(List.of());
    });
  }

  /** What they will tolerate once they have formed again, wherever their pods then run. */
  public List<StepReason> whenFormed() {
    return each(set ->
        deployment.kube().find(set.ref()).stream()
            .map(it -> ToleranceNotes.declared(it, isSandbox()).whenPodsVote())
            .flatMap(List::stream)
            .toList());
  }

  private List<StepReason> each(Function<MongoSet, List<StepReason>> notes) {
    boolean isSharded = deployment.clusterName().isPresent();
    return deployment.replicaSets().stream()
        .flatMap(set ->
            notes.apply(set).stream()
                .map(it -> isSharded ? ClusterPlanReason.IN_PART.with(set.name(), it) : it))
        .toList();
  }

  private boolean isSandbox() {
    return deployment.runtime().isLocal();
  }
}
