package io.setkeeper.status;

import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.sharding.ClusterDecision;
import io.setkeeper.core.sharding.ClusterReconciler;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.sharding.ClusterSnapshot;
import io.setkeeper.core.sharding.Shard;
import io.setkeeper.core.sharding.ShardState;
import io.setkeeper.core.state.Plural;
import io.setkeeper.observe.CoordinatorReport;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A shard as it is shown: a set that runs as one, an entry of the catalog, or both. Pure.
 *
 * @param statefulSet empty if it is missing
 * @param state the label of a {@link io.setkeeper.core.sharding.ShardState}, or {@code missing}
 * @param listed empty if the cluster does not list it, or if that is not known
 * @param next what the coordinator does about it
 */
public record ShardStatus(
    String name,
    Optional<String> statefulSet,
    String state,
    Optional<Shard> listed,
    ClusterDecision next) {
  /** The shards of a cluster, those without a StatefulSet last. */
  public static List<ShardStatus> all(ClusterStatus status) {
    ClusterSnapshot snapshot = status.snapshot();
    Stream<ShardStatus> running =
        status.sets().stream()
            .filter(it -> it.role() == ClusterRole.SHARD || snapshot.shard(it.name()).isPresent())
            .map(it -> of(status.routing(), it));
    Stream<ShardStatus> missing =
        snapshot.known().stream()
            .flatMap(it -> it.shards().stream())
            .filter(it -> snapshot.layout().partOf(it).isEmpty())
            .map(it ->
                new ShardStatus(
                    it.name(),
                    Optional.empty(),
                    "missing",
                    Optional.of(it),
                    ClusterReconciler.decide(snapshot, it.name())));
    return Stream.concat(running, missing).toList();
  }

  private static ShardStatus of(Routing routing, ClusterSet set) {
    ClusterSnapshot snapshot = routing.snapshot();
    Optional<Shard> listed = snapshot.shard(set.name());
    return new ShardStatus(
        listed.map(Shard::name).orElse(set.set().setName()),
        Optional.of(set.name()),
        routing.state(set.name()).label(),
        listed,
        set.role() == ClusterRole.SHARD
            ? routing
                .report()
                .map(CoordinatorReport::decision)
                .orElseGet(() -> ClusterReconciler.decide(snapshot, set.name()))
            : new ClusterDecision.Converged(
                Reason.of(
                    "config-shard", "nothing to do", "Setkeeper does not change a config shard")));
  }

  /** The size of its databases on disk; empty if it is not known. */
  public Optional<Long> bytes() {
    return listed.flatMap(it -> it.bytes().stream().boxed().findFirst());
  }

  /** What has yet to move to other shards; empty unless it drains. */
  public Optional<String> left() {
    return listed.filter(Shard::draining).map(ShardStatus::contents);
  }

  private static String contents(Shard shard) {
    String jumbo =
        shard
            .remaining()
            .map(Shard.Remaining::jumboChunks)
            .filter(it -> it > 0)
            .map(" (%d jumbo)"::formatted)
            .orElse("");
    String collections =
        shard
            .remaining()
            .map(it -> it.collections().count())
            .filter(it -> it > 0)
            .map(it -> ", " + Plural.of(it, "unsharded collection"))
            .orElse("");
    return Plural.of(shard.chunks(), "chunk")
        + jumbo
        + collections
        + " and "
        + Plural.of(shard.databases().count(), "database");
  }

  /** A sentence on its drain; empty if it has none. */
  public Optional<String> progress() {
    return state.equals(ShardState.REMOVED.label())
        ? statefulSet.map(
            it -> "%s is drained and removed: statefulset/%s may be deleted.".formatted(name, it))
        : left().map(it -> "%s is draining: %s left.".formatted(name, it));
  }
}
