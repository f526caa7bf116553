package io.setkeeper.keeper.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.setkeeper.core.sharding.Balancer;
import io.setkeeper.core.sharding.Catalog;
import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.ClusterPart;
import io.setkeeper.core.sharding.ClusterRequests;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.sharding.ClusterSnapshot;
import io.setkeeper.core.sharding.NameList;
import io.setkeeper.core.sharding.Shard;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.StatefulSetView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterMetricsTest {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final ClusterMetrics metrics = new ClusterMetrics(registry);

  /** Shard a drains without a request, and shard b has no StatefulSet. */
  static ClusterSnapshot troubled(long chunks) {
    Shard.Remaining left =
        new Shard.Remaining(NameList.of(List.of("db.notes")), 0, NameList.EMPTY, false);
    return new ClusterSnapshot(
        ClusterLayout.of(
            "shop",
            List.of(
                part(ClusterRole.CONFIG, "config"),
                part(ClusterRole.ROUTER, "router"),
                part(ClusterRole.SHARD, "a"))),
        new Catalog.Known(
            "id",
            hosts("config"),
            new MongoVersion(8, 0),
            List.of(
                new Shard(
                    "a",
                    "a",
                    hosts("a"),
                    true,
                    Set.of(),
                    chunks,
                    OptionalLong.of(4096),
                    NameList.of(List.of("db")),
                    NameList.EMPTY,
                    Optional.of(left)),
                new Shard(
                    "b",
                    "b",
                    hosts("b"),
                    false,
                    Set.of(),
                    1,
                    OptionalLong.empty(),
                    NameList.EMPTY,
                    NameList.EMPTY,
                    Optional.empty())),
            new Balancer(true, false, Optional.empty()),
            Set.of(),
            List.of(),
            Map.of()),
        Map.of());
  }

  private static ClusterPart part(ClusterRole role, String name) {
    return new ClusterPart(
        role,
        new StatefulSetView.Known("shop", name, 1, 0, false, true, AnnotationSpec.NONE),
        name,
        "",
        ClusterRequests.NONE,
        hosts(name),
        List.of(
            new Pod(
                name + "-0",
                0,
                name,
                hosts(name).getFirst(),
                Optional.empty(),
                true,
                Optional.empty(),
                Optional.empty())));
  }

  private static List<HostPort> hosts(String name) {
    return List.of(new HostPort(name + "-0." + name, 27017));
  }

  private List<String> seriesAfter(Optional<ClusterSnapshot> next) {
    metrics.show(troubled(9), (_, _) -> true);
    next.ifPresentOrElse(
        it -> metrics.show(it, (_, _) -> it.known().isPresent()), metrics::resigned);
    return registry
        .scrape()
        .lines()
        .filter(it -> !it.startsWith("#"))
        .map(it -> it.replaceAll("setkeeper_|\"", ""))
        .toList();
  }

  @Test
  void theSeriesFollowADrainAndNameWhatNeedsAPerson() {
    assertThat(seriesAfter(Optional.of(troubled(5))))
        .contains(
            "router_up{router=router-0,sharded_cluster=shop} 1.0",
            "shard_drain_remaining{shard=a,sharded_cluster=shop} 7.0",
            "shard_state{shard=b,sharded_cluster=shop,state=missing} 1.0",
            "cluster_needs_help{rule=drain-unordered,shard=a,sharded_cluster=shop} 1.0")
        .noneMatch(it -> it.startsWith("shard_data_bytes{shard=b"));
  }

  @Test
  void withoutARouterNoOldFigureOfAShardStays() {
    ClusterSnapshot silent =
        new ClusterSnapshot(troubled(9).layout(), new Catalog.Unknown("no router runs"), Map.of());
    assertThat(seriesAfter(Optional.of(silent)))
        .containsExactly(
            "cluster_held{sharded_cluster=shop} 0.0",
            "cluster_reachable{sharded_cluster=shop} 0.0",
            "router_up{router=router-0,sharded_cluster=shop} 0.0");
  }

  @Test
  void aMissingRightIsNotTakenForMissingRouters() {
    ClusterSnapshot forbidden =
        new ClusterSnapshot(
            ClusterLayout.unreadable("shop", "403"), new Catalog.Unknown("403"), Map.of());
    assertThat(seriesAfter(Optional.of(forbidden)))
        .containsExactly(
            "cluster_needs_help{rule=cluster-unknown,shard=,sharded_cluster=shop} 1.0");
  }

  @Test
  void aFormerCoordinatorHasNoSeries() {
    assertThat(seriesAfter(Optional.empty())).isEmpty();
  }
}
