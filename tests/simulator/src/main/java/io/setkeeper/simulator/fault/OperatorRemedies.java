package io.setkeeper.simulator.fault;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The remedies of the simulated operator for a set that has a primary. They follow the advice that
 * the sidecars give in their reasons.
 */
record OperatorRemedies(SimulatedCluster cluster) {

  /**
   * @param reasons the latest reason of each sidecar, by pod; cleared once its advice was followed
   */
  void apply(Map<String, String> reasons) {
    removeStrangers();
    sayWriteConcern(reasons);
    takeBackArbiters(reasons);
    removeArbiters(reasons);
    deleteWrongRecord(reasons);
  }

  private void sayWriteConcern(Map<String, String> reasons) {
    if (reasons.values().stream().anyMatch(why -> why.contains("setDefaultRWConcern"))) {
      cluster.mongods().setDefaultWriteConcern();
    }
  }

  /**
   * Deletes a state ConfigMap that names a set of which nothing is left, if the sidecars suspect
   * that it is wrong.
   */
  private void deleteWrongRecord(Map<String, String> reasons) {
    boolean isSuspect =
        reasons.values().stream().anyMatch(why -> why.contains("if the ConfigMap is wrong"));
    boolean isLeft =
        cluster.nodes().volumes().stream()
            .flatMap(volume -> volume.config().stream())
            .anyMatch(config -> config.replicaSetId().equals(recorded()));
    if (isSuspect && !isLeft) {
      cluster.traceOrder("the record is deleted");
      cluster.deleteRecord();
      reasons.clear();
    }
  }

  private Optional<String> recorded() {
    return cluster.api().state().record() instanceof PersistedState.Initiated record
        ? Optional.of(record.replicaSetId())
        : Optional.empty();
  }

  /**
   * Makes every arbiter an ordinary member again: a set with seven voters can't take an arbiter.
   */
  private void takeBackArbiters(Map<String, String> reasons) {
    if (reasons.values().stream().anyMatch(why -> why.contains("an arbiter has to vote"))) {
      annotateNoArbiter();
      reasons.clear();
    }
  }

  private void annotateNoArbiter() {
    Map<Integer, MemberSpec> annotations = cluster.statefulSet().annotations().members();
    annotations.forEach((ordinal, spec) -> {
      if (spec.arbiter()) {
        cluster.annotate(
            "arbiter annotation removed: " + ordinal,
            StatefulSetEdits.member(ordinal, MemberSpec.NONE));
      }
    });
  }

  private void requestRemoval(HostPort host) {
    cluster.annotate("removal ordered: " + host, StatefulSetEdits.removal(host));
  }

  /** Removes the arbiters if there are so many that no config can be changed any more. */
  private void removeArbiters(Map<String, String> reasons) {
    if (reasons.values().stream()
        .noneMatch(why -> why.contains("request the removal of an arbiter"))) {
      return;
    }
    annotateNoArbiter();
    members().filter(Member::arbiterOnly).map(Member::host).forEach(this::requestRemoval);
    reasons.clear();
  }

  /**
   * Orders the removal of members under an address that no pod has any more. Their pods came back
   * as new members.
   */
  private void removeStrangers() {
    members()
        .map(Member::host)
        .filter(host -> !host.host().startsWith(Names.SET))
        .filter(host -> cluster.mongods().resolve(host).isEmpty())
        .filter(host -> !cluster.statefulSet().annotations().removals().contains(host))
        .forEach(this::requestRemoval);
  }

  private Stream<Member> members() {
    return cluster.primary().flatMap(SimulatedMongod::config).stream()
        .flatMap(config -> config.members().stream());
  }
}
