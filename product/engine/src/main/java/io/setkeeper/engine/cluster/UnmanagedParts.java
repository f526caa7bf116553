package io.setkeeper.engine.cluster;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ClusterReason;
import io.setkeeper.mongodb.ClusterRegistry;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The shards and routers that the config servers know, and that no operation reaches. Pure.
 *
 * @param own the cluster's StatefulSets that want pods
 * @param isSandbox there, all routers report the name of the machine instead of their pod's
 */
public record UnmanagedParts(ClusterRegistry registry, List<MongoSet> own, boolean isSandbox) {
  /** The obstacles that there are such shards, or such routers of any version. */
  public List<StepReason> all() {
    return Stream.concat(shards().stream(), routers(_ -> true).stream()).toList();
  }

  /** The obstacle that there are such shards. */
  public Optional<StepReason> shards() {
    List<String> names = own.stream().map(MongoSet::setName).toList();
    List<String> others = registry.shards().stream().filter(it -> !names.contains(it)).toList();
    return Optional.of(ClusterReason.SHARDS_ELSEWHERE.with(others)).filter(_ -> !others.isEmpty());
  }

  /**
   * The same for routers.
   *
   * @param counts gets the version of such a router
   */
  public Optional<StepReason> routers(Predicate<String> counts) {
    List<String> others =
        registry.routers().entrySet().stream()
            .filter(it -> counts.test(it.getValue()))
            .map(Map.Entry::getKey)
            .filter(at -> own.stream().noneMatch(it -> it.owns(at.replaceFirst("[.:].*", ""))))
            .toList();
    return Optional.of(ClusterReason.ROUTERS_ELSEWHERE.with(others))
        .filter(_ -> !others.isEmpty() && !isSandbox);
  }
}
