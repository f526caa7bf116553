package io.setkeeper.operations.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.engine.ClusterReason;
import io.setkeeper.engine.FakeShardedCluster;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The upgrade of a sharded cluster, with its {@link ClusterUpgradeClient}. */
class ClusterUpgradeProcedureTest {
  @AutoClose private final FakeShardedCluster cluster = new FakeShardedCluster().complete();

  private Operation upgrade(boolean finish) {
    TargetVersion target = new TargetVersion(new MongoVersion(8, 0), "8.0", Optional.empty());
    return UpgradeOperation.of(
        cluster.target(), new UpgradeRequest(Optional.of(target), finish, (_, _) -> {}));
  }

  private void stepUntil(Operation operation, String change) {
    for (int i = 0; i < 10 && !cluster.changes.contains(change); i++) {
      operation.step();
    }
    assertThat(cluster.changes).endsWith(change);
  }

  @Test
  void anInterruptedUpgradeKeepsItsOrderAndRestartsTheBalancer() {
    try (Operation interrupted = upgrade(true)) {
      stepUntil(interrupted, "db-config mongo:8.0");
    }
    assertThat(cluster.annotations("db-config")).containsKey(Annotations.CLUSTER_HOLD);

    assertThat(ProcedureFixture.results(upgrade(true))).last().isInstanceOf(StepResult.Done.class);
    assertThat(cluster.changes)
        .containsExactly(
            "db-router balancerStop",
            "db-config mongo:8.0",
            "db-shard mongo:8.0",
            "db-router mongo:8.0",
            "db-router setFeatureCompatibilityVersion 8.0",
            "db-router balancerStart");
    assertThat(cluster.annotations("db-config")).doesNotContainKey(Annotations.CLUSTER_HOLD);
  }

  @Test
  void aStoppedBalancerAndASetThatIsNoShardStayAsTheyAre() {
    cluster.isBalancing = false;
    cluster.add("db-spare", "mongod --replSet db-spare --shardsvr");
    assertThat(ProcedureFixture.results(upgrade(false)))
        .startsWith(
            new StepResult.Begun(List.of(ClusterUpgradeReason.LEFT_OUT.with(List.of("db-spare")))))
        .last()
        .isInstanceOf(StepResult.Done.class);
    assertThat(cluster.changes)
        .containsExactly("db-config mongo:8.0", "db-shard mongo:8.0", "db-router mongo:8.0");
  }

  @Test
  void aShardWithoutAStatefulSetIsRefusedBeforeTheHold() {
    cluster.shards.add("other");
    assertThat(ProcedureFixture.results(upgrade(true)))
        .containsExactly(
            StepResult.Blocked.before(
                List.of(ClusterReason.SHARDS_ELSEWHERE.with(List.of("other"))),
                ClusterUpgradeReason.CANT_BEGIN::with));
    assertThat(cluster.annotations("db-config")).isEmpty();
  }

  @Test
  void removingTheHoldStopsTheUpgrade() {
    try (Operation operation = upgrade(true)) {
      stepUntil(operation, "db-router balancerStop");
      cluster
          .statefulSet("db-config")
          .withObject("/metadata/annotations")
          .remove(Annotations.CLUSTER_HOLD);
      assertThat(operation.step()).isEqualTo(ClusterUpgradeClient.takenBack().blocked());
    }
  }

  @Test
  void noPodIsReplacedIfTheRouterRefusesToStopTheBalancer() {
    cluster.replies.put("db-router balancerStop", "{ok: 0, code: 13, errmsg: 'not authorized'}");
    assertThat(ProcedureFixture.results(upgrade(true)))
        .last()
        .isInstanceOfSatisfying(
            StepResult.Blocked.class,
            it -> {
              assertThat(it.why().code()).isEqualTo(ClusterUpgradeReason.ROUTER_REFUSES);
              assertThat(it.advice()).contains(ClusterUpgradeReason.STILL_HELD.with());
            });
    assertThat(cluster.changes).isEmpty();
  }
}
