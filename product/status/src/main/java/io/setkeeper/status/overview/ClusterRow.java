package io.setkeeper.status.overview;

import io.setkeeper.core.sharding.ShardState;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.status.ClusterStatus;
import io.setkeeper.status.Routing;
import io.setkeeper.status.overview.SetRow.Condition;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** A sharded cluster's summary, with the rows of its sets. Pure. */
public record ClusterRow(ClusterSummary summary, List<SetRow> sets) {
  /** The row of a cluster whose sets are among these. */
  public static ClusterRow of(
      ShardedCluster cluster,
      Optional<Routing> routing,
      Optional<CommandException> failure,
      List<SetRow> all) {
    List<SetRow> own =
        cluster.sets().stream()
            .flatMap(set -> all.stream().filter(it -> it.summary().set().ref().equals(set.ref())))
            .toList();
    return new ClusterRow(
        new ClusterSummary(cluster, routing, failure, own.stream().map(SetRow::summary).toList()),
        own);
  }

  /** Its own condition, or else the worst of its sets. */
  public Condition condition(Instant now) {
    return switch (summary.health()) {
      case UNHEALTHY ->
          summary.status(now).filter(ClusterStatus::isChanging).isPresent()
              ? worstOfSets(now)
              : Condition.UNHEALTHY;
      case UNKNOWN -> summary.reason().isEmpty() ? Condition.READING : Condition.UNKNOWN;
      case HEALTHY -> worstOfSets(now);
    };
  }

  private Condition worstOfSets(Instant now) {
    return sets.stream()
        .filter(it -> summary.needs(it.summary()))
        .map(it -> it.condition(now))
        .min(Comparator.naturalOrder())
        .orElse(Condition.HEALTHY);
  }

  /** The fields of {@link OverviewJson}, with the condition and the sets. */
  public ObjectNode json(Instant now) {
    Condition condition = condition(now);
    ObjectNode own =
        OverviewJson.of(summary)
            .put("condition", condition.label())
            .put("needsAttention", condition.compareTo(Condition.READING) < 0);
    ObjectNode json = sets.stream().findFirst().map(it -> it.redacted(own)).orElse(own);
    json.putArray("sets")
        .addAll(
            sets.stream().map(it -> it.json(now).put("part", part(it.summary().set()))).toList());
    return json;
  }

  private String part(MongoSet set) {
    if (summary.cluster().shards().stream().noneMatch(it -> it.name().equals(set.name()))) {
      return "config servers";
    }
    return summary
        .routing()
        .map(it -> it.snapshot().state(set.name()))
        .filter(it -> it != ShardState.ACTIVE && it != ShardState.UNKNOWN)
        .map(it -> "shard, " + it.label())
        .orElse("shard");
  }
}
