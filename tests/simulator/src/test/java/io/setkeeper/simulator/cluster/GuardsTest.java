package io.setkeeper.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.RecoveryRequest;
import io.setkeeper.simulator.time.Network;
import io.setkeeper.simulator.time.SeededRandom;
import io.setkeeper.simulator.trace.Trace;
import org.junit.jupiter.api.Test;

class GuardsTest {
  private final SimulatedCluster cluster =
      new SimulatedCluster(SimulationSettings.calm(), new SeededRandom(1), Trace.silent());

  GuardsTest() {
    pass(60_000);
  }

  private void pass(long millis) {
    cluster.runUntil(cluster.timeline().now() + millis);
  }

  /** Gives the sidecar of mongo-0 no time: its mongod has just continued. */
  private void resume() {
    cluster.mongods().at("mongo-0").orElseThrow().freeze();
    pass(1);
    cluster.mongods().at("mongo-0").orElseThrow().thaw();
  }

  /**
   * The state ConfigMap says that a recovery has replaced every config, and no sidecar has read it
   * yet.
   */
  private boolean hadTimeAfterRecovery() {
    PersistedState.Initiated record = (PersistedState.Initiated) cluster.api().state().record();
    PersistedState.Initiated ordered =
        record.begun(RecoveryRequest.parse("mongo-1@1/1 without mongo-0,mongo-2"));
    long oldest = ordered.lastOrder().orElseThrow().oldestVersion();
    assertThat(cluster.api().write(record, ordered.withOldestVersion(oldest)))
        .isEqualTo(new Outcome.Done());
    return cluster.guards().hadTime("mongo-0");
  }

  private void cut(String one, String other) {
    cluster.network().cut(one, other);
    cluster.network().cut(other, one);
  }

  @Test
  void aMembersOwnSidecarNeedsNobodyElse() {
    cut("mongo-0", "mongo-1");
    cut("mongo-0", "mongo-2");
    cut("mongo-0", Network.API);
    pass(1);

    assertThat(cluster.guards().hadTime("mongo-0")).isTrue();
  }

  @Test
  void anotherMembersSidecarHelpsAMongodThatHasJustContinuedAfterARecovery() {
    cut("mongo-0", "mongo-1");
    resume();

    assertThat(cluster.guards().hadTime("mongo-0")).isFalse();
    assertThat(hadTimeAfterRecovery()).isTrue();
  }

  @Test
  void aSidecarWithoutTheApiServerHelpsNoOtherMember() {
    cut("mongo-0", "mongo-1");
    cut("mongo-2", Network.API);
    resume();

    assertThat(hadTimeAfterRecovery()).isFalse();
  }

  @Test
  void aSidecarThatHasJustReachedTheOtherMemberHadNoTimeToHelp() {
    cut("mongo-0", "mongo-1");
    cut("mongo-0", "mongo-2");
    pass(10);
    cluster.network().healAll();
    resume();

    assertThat(hadTimeAfterRecovery()).isFalse();
  }
}
