package io.setkeeper.cli.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.StepResult;
import io.setkeeper.remote.CommandException;
import io.setkeeper.restore.common.RestoreReason;
import org.junit.jupiter.api.Test;

class RestoreWordingTest {
  private static CommandException refusal(StepReason why) {
    return WordingTest.WORDING.refusal(StepResult.Blocked.refused(why));
  }

  @Test
  void theOwnerOfAShardLearnsHowToReadACopy() {
    assertThat(refusal(RestoreReason.SHARDED_ROLE.with("--shardsvr")))
        .hasMessageContainingAll("statefulset/db", "--shardsvr", "sharded cluster", "restic");
  }

  @Test
  void theOwnerOfAFormerShardLearnsAboutItsIdentity() {
    assertThat(refusal(RestoreReason.SHARDED_DATA.with()))
        .hasMessageContainingAll(
            "of a shard", "restic", "docs/concepts/backups.md#shards", "shardIdentity");
  }

  @Test
  void theOwnerOfACloudIdentityLearnsTheTwoOptions() {
    assertThat(refusal(RestoreReason.CLOUD_IDENTITY.with("db", "backups")))
        .hasMessageContainingAll(
            "ServiceAccount backups", "--into NAMESPACE --service-account NAME");
  }
}
