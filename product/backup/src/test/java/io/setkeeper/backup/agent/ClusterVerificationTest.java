package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.backup.agent.RestoreVerifier.ClusterVerification;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.sharding.ClusterBackups;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterVerificationTest {
  @Test
  void aShardThatIsNotArchivedFailsTheRestoreTestUnlessItIsNew() {
    Topology topology =
        new Topology(
            "shop",
            List.of(
                new Topology.Shard("a", "a", 0),
                new Topology.Shard("b", "b", 0),
                new Topology.Shard("new", "new", 9000)),
            List.of());
    ClusterBackups.Saved running =
        new ClusterBackups.Saved(List.of(new Window(0, 9950)), Optional.empty());

    assertThat(
            ClusterVerification.fault(
                new ClusterBackups("config", topology, Map.of("a", running)), 10_000))
        .contains("the cluster can't be restored: this repository has no recent backup of b");
    assertThat(
            ClusterVerification.fault(
                new ClusterBackups("config", topology, Map.of("a", running, "b", running)), 10_000))
        .isEmpty();
  }
}
