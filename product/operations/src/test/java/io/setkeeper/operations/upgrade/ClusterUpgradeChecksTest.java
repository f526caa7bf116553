package io.setkeeper.operations.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.UpgradeStep;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.engine.ClusterReason;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.cluster.UnmanagedParts;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.ClusterRegistry;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterUpgradeChecksTest {
  private static final MongoVersion V83 = new MongoVersion(8, 3);
  private static final UpgradeStep PODS = new UpgradeStep.ReplacePods(V83);
  private static final UpgradeStep FEATURES = new UpgradeStep.RaiseFeatures(V83);
  private static final List<MongoSet> OWN =
      List.of(
          FakeSet.described("mongo", "rs0", 2),
          FakeSet.described("mongo-router", "mongo-router", 2));

  private final ObservedSet config = FakeSet.example();

  private List<StepReason> obstacles(ClusterRegistry registry, UpgradeStep... left) {
    return new ClusterUpgradeChecks(List.of(config))
        .obstacles(new UnmanagedParts(registry, OWN, false), List.of(left));
  }

  @Test
  void aDrainKeepsAnUpgradeFromBeginningButNotFromEnding() {
    ClusterRegistry registry = new ClusterRegistry(List.of("rs0"), List.of("rs0"), Map.of());
    assertThat(obstacles(registry, PODS))
        .containsExactly(ClusterUpgradeReason.DRAINING.with(List.of("rs0")));

    Json.with(config.statefulSet(), "metadata", "annotations")
        .put(Annotations.CLUSTER_HOLD, "upgrade --to 8.3");
    assertThat(obstacles(registry, PODS)).isEmpty();
  }

  @Test
  void aShardWithoutALabelledStatefulSetIsNotLeftBehind() {
    assertThat(obstacles(new ClusterRegistry(List.of("rs0", "rs1"), List.of(), Map.of()), PODS))
        .containsExactly(ClusterReason.SHARDS_ELSEWHERE.with(List.of("rs1")));
  }

  @Test
  void onlyAnOldRouterOutsideTheStatefulSetsBlocksTheFeatures() {
    ClusterRegistry registry =
        new ClusterRegistry(
            List.of("rs0"),
            List.of(),
            Map.of(
                "mongo-router-0:27017", "8.0.23",
                "mongo-router-1.mongo-router.shop.svc.cluster.local:27017", "8.0.23",
                "app.east:27017", "8.0.23",
                "app.west:27017", "8.3.7"));

    assertThat(obstacles(registry, PODS)).isEmpty();
    assertThat(obstacles(registry, PODS, FEATURES))
        .containsExactly(ClusterReason.ROUTERS_ELSEWHERE.with(List.of("app.east:27017")));
  }

  @Test
  void theWayBackLeavesNoShardBehindButNeedsNoConfigServers() {
    ClusterUpgradeChecks checks = new ClusterUpgradeChecks(List.of(config));
    Optional<UnmanagedParts> others =
        Optional.of(
            new UnmanagedParts(
                new ClusterRegistry(List.of("rs0", "rs1"), List.of(), Map.of()), OWN, false));

    assertThat(checks.obstacleToReturn(others, "mongo:4.4"))
        .contains(
            ClusterUpgradeReason.CANT_RETURN.with(
                ClusterReason.SHARDS_ELSEWHERE.with(List.of("rs1"))));
    assertThat(checks.obstacleToReturn(others, config.image()))
        .as("only the hold is left")
        .isEmpty();
    assertThat(checks.obstacleToReturn(Optional.empty(), "mongo:4.4")).isEmpty();
  }

  @Test
  void routersThatKeepTheirImageAreNamed() {
    ClusterUpgradeChecks checks = new ClusterUpgradeChecks(List.of(config));
    MongoSet replaced = FakeSet.described(config.name(), "", 2);

    assertThat(checks.idleRouters(List.of(replaced))).isEmpty();
    assertThat(checks.idleRouters(List.of(replaced, FakeSet.described("spare", "", 2))))
        .contains(ClusterUpgradeReason.IDLE_ROUTERS.with(List.of("spare")));
  }
}
