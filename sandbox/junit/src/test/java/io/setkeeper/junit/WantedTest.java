package io.setkeeper.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class WantedTest {
  @MongoReplicaSet
  static class OnSet {}

  @MongoShardedCluster(shards = 3, database = "shop")
  static class OnCluster extends OnSet {}

  @Test
  void aSubclassRunsTheTestsOfASetOnACluster() {
    assertThat(Wanted.by(OnCluster.class).options())
        .containsExactly("--shards=3", "--routers=2", "--replicas=1", "--database=shop");
  }

  @Test
  void theWrongTypeIsRefusedBeforeAnythingStarts() {
    assertThatThrownBy(() -> ReplicaSet.of(OnCluster.class))
        .hasMessageEndingWith(
            "has @MongoShardedCluster: use the type ShardedCluster instead of ReplicaSet");
  }
}
