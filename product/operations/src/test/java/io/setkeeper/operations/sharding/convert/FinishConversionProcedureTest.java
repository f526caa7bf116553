package io.setkeeper.operations.sharding.convert;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.sharding.ShardPlanReason;
import io.setkeeper.engine.FakeShardedCluster;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class FinishConversionProcedureTest {
  @AutoClose private final FakeShardedCluster cluster = new FakeShardedCluster().complete();

  FinishConversionProcedureTest() {
    cluster
        .statefulSet("db-shard")
        .withObject("/metadata/annotations")
        .put(Annotations.DIRECT_CLIENTS, "true");
  }

  private StepResult finish(String... ignored) {
    return ProcedureFixture.results(
            FinishConversionProcedure.of(cluster.target("db-shard"), List.of(ignored)))
        .getLast();
  }

  @Test
  void aDatabaseThatOnlyTheShardKnowsIsRegistered() {
    cluster.replies.put("db-shard listDatabases", "{databases: [{name: 'admin'}, {name: 'late'}]}");
    assertThat(finish()).isInstanceOf(StepResult.Done.class);
    assertThat(cluster.changes).containsExactly("db-router enableSharding late");
    assertThat(cluster.annotations("db-shard")).isEmpty();
  }

  @Test
  void aDirectClientBlocksFurtherShardsUnlessItIsIgnored() {
    cluster.replies.put(
        "db-shard aggregate",
        """
        {cursor: {id: 0, firstBatch: [{client: '10.0.0.7:1', appName: 'cron', driver: 'nodejs'},
          {client: '10.0.0.8:1', appName: 'shop', driver: 'nodejs', router: {}}]}}
        """);
    assertThat(finish())
        .isEqualTo(
            StepResult.Blocked.refused(
                ShardPlanReason.DIRECT_CLIENTS.with(List.of("10.0.0.7 (cron)"))));
    assertThat(cluster.annotations("db-shard")).containsKey(Annotations.DIRECT_CLIENTS);
    assertThat(finish("cron")).isInstanceOf(StepResult.Done.class);
  }

  @Test
  void aMemberThatDoesNotListItsClientsBlocksFurtherShards() {
    cluster.replies.put("db-shard aggregate", "{ok: 0, code: 13, errmsg: 'not authorized'}");
    assertThat(finish())
        .isInstanceOfSatisfying(
            StepResult.Blocked.class,
            it -> assertThat(it.why().code()).isEqualTo(ShardPlanReason.CLIENTS_UNKNOWN));
  }
}
