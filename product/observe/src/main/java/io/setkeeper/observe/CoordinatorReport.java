package io.setkeeper.observe;

import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.sharding.ClusterDecision;
import io.setkeeper.core.sharding.ClusterPart;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.sharding.ClusterSnapshot;
import io.setkeeper.core.sharding.ShardState;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The last pass of a sharded cluster's coordinator, for a reader who can't query a router.
 *
 * @param shards by StatefulSet
 * @param listed the number of shards that the routers list; empty if none has answered
 */
public record CoordinatorReport(
    Map<String, ShardState> shards, Optional<Integer> listed, ClusterDecision decision) {
  /** What is known without a report. */
  public static final CoordinatorReport MISSING =
      new CoordinatorReport(
          Map.of(),
          Optional.empty(),
          new ClusterDecision.Wait(
              Reason.of(
                  "cluster-unknown",
                  "wait for the coordinator",
                  "no sidecar of the config servers reports on the shards")));

  public CoordinatorReport {
    shards = Map.copyOf(shards);
  }

  public static CoordinatorReport of(ClusterSnapshot snapshot, ClusterDecision decision) {
    return new CoordinatorReport(
        snapshot.layout().parts(ClusterRole.SHARD).stream()
            .collect(Collectors.toMap(ClusterPart::name, it -> snapshot.state(it.name()))),
        snapshot.known().map(it -> it.shards().size()),
        decision);
  }

  public ShardState state(String statefulSet) {
    return shards.getOrDefault(statefulSet, ShardState.UNKNOWN);
  }
}
