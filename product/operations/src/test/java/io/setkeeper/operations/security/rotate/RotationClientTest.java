package io.setkeeper.operations.security.rotate;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.engine.ClusterReason;
import io.setkeeper.engine.FakeShardedCluster;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RotationClientTest {
  @AutoClose private final FakeShardedCluster cluster = new FakeShardedCluster().complete();

  private RotationClient members(boolean lacksNames) {
    OperationTarget config = cluster.target("db-config");
    return new RotationClient(
        cluster.target(),
        MemberTlsCredentials.of(config, config.template(), MongodAccess.OPEN),
        Optional.empty(),
        _ -> lacksNames);
  }

  @Test
  void aPasswordChangeIsDoneOnlyWhenEveryReplicaSetHasIt() {
    Credentials next = Credentials.of("ann", "new");
    try (RotationClient members = members(false)) {
      cluster.replies.put("db-shard updateUser", "{ok: 0, code: 13, errmsg: 'not authorized'}");
      assertThat(members.changePassword(members.read(), next)).isInstanceOf(Outcome.Refused.class);
      cluster.replies.clear();
      assertThat(members.changePassword(members.read(), next)).isInstanceOf(Outcome.Done.class);
    }
    assertThat(cluster.changes)
        .containsExactly(
            "db-config updateUser ann", "db-config updateUser ann", "db-shard updateUser ann");
  }

  @Test
  void aSetThatTheCertificateLacksIsSkippedUnlessItIsAShard() {
    cluster.add("db-new", "mongod --replSet db-new --shardsvr");
    try (RotationClient members = members(true)) {
      assertThat(members.readParts())
          .map(ObservedSet::name)
          .containsExactly("db-config", "db-shard", "db-router");
      assertThat(members.afterwards())
          .containsExactly(ClusterReason.NEW_NAMES.with("db-new", "db-new-0"));
    }
  }

  @Test
  void aShardWithoutAStatefulSetIsReported() {
    cluster.shards.add("other");
    try (RotationClient members = members(false)) {
      members.read();
      assertThat(members.elsewhere())
          .containsExactly(ClusterReason.SHARDS_ELSEWHERE.with(List.of("other")));
    }
  }
}
