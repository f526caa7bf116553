package io.setkeeper.operations.sharding.convert;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.sharding.ShardPlanReason;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.engine.FakeShardedCluster;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.operations.sharding.ConversionReason;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConversionProcedureTest {
  @AutoClose private final FakeShardedCluster cluster = new FakeShardedCluster();
  private final Path manifests;

  ConversionProcedureTest(@TempDir Path directory) {
    cluster.add("db", "mongod --replSet db");
    manifests = directory.resolve("manifests");
  }

  private StepResult convert() {
    return ProcedureFixture.results(
            ConversionProcedure.of(
                cluster.target("db"),
                new ConversionRequest(Optional.of(1), manifests, false, false)))
        .getLast();
  }

  @Test
  void theSetRestartsAfterTheNewPartsWorkAndIsSwitchedOverOnceItIsAShard() {
    cluster.replies.put("db-config replSetGetStatus", "{ok: 0, code: 94, errmsg: 'no config'}");
    assertWaits(ShardPlanReason.AWAIT_PARTS);
    assertThat(cluster.changes).containsExactly("db-config created", "db-router created");
    assertThat(cluster.annotations("db-config")).containsKey(Annotations.CLUSTER_HOLD);

    cluster.replies.clear();
    assertWaits(ShardPlanReason.AWAIT_ADDITION);
    assertThat(cluster.target("db").template().role()).contains(ClusterRole.SHARD);
    assertThat(cluster.annotations("db-config")).doesNotContainKey(Annotations.CLUSTER_HOLD);
    assertThat(manifests).doesNotExist();

    cluster.shards.add("db");
    assertThat(convert()).isInstanceOf(StepResult.Done.class);
    assertThat(cluster.annotations("db")).containsOnlyKeys(Annotations.DIRECT_CLIENTS);
    assertThat(manifests.resolve("db.yaml")).content().contains("--shardsvr");
  }

  private void assertWaits(StepReason.Code reason) {
    assertThat(convert())
        .isInstanceOfSatisfying(
            StepResult.Waiting.class, it -> assertThat(it.what().code()).isEqualTo(reason));
  }

  @Test
  void aNameThatIsInUseIsRefusedBeforeAnyChange() {
    cluster.add("db-config", "mongod --replSet other");
    assertThat(convert())
        .isInstanceOfSatisfying(
            StepResult.Blocked.class,
            it -> assertThat(it.why().code()).isEqualTo(ConversionReason.NAMES_TAKEN));
    assertThat(cluster.annotations("db")).isEmpty();
  }
}
