package io.setkeeper.simulator.sharding;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.sharding.ClusterAction;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.simulator.sharding.ShardSet.Phase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The model of a cluster's catalog, balancer and commands. Where the releases differ, it refuses
 * the least: like 5.0, it adds a removed shard again.
 */
final class ShardedMongo {
  final List<ShardSet> sets = new ArrayList<>();
  final Map<String, ShardSet> primaries = new TreeMap<>();

  /** The shard of each unsharded collection. */
  final Map<String, ShardSet> collections = new TreeMap<>();

  final MongoVersion features;
  boolean balancerOn = true;
  Optional<Move> move = Optional.empty();

  private final Set<String> movedOnce = new HashSet<>();
  private final ShardingRun run;

  /** A move that is in progress, since this second. */
  record Move(String what, int since) {}

  ShardedMongo(ShardingRun run, MongoVersion features) {
    this.run = run;
    this.features = features;
  }

  ShardSet set(String name) {
    return sets.stream().filter(it -> it.name.equals(name)).findFirst().orElseThrow();
  }

  List<ShardSet> listed() {
    return sets.stream().filter(ShardSet::isListed).toList();
  }

  List<ShardSet> in(Phase phase) {
    return sets.stream().filter(it -> it.phase == phase).toList();
  }

  /** The collections that {@code movePrimary} would copy. */
  List<String> atPrimary(String database) {
    return collections.keySet().stream()
        .filter(it -> it.startsWith(database + ".") && !movedOnce.contains(it))
        .toList();
  }

  boolean owns(ShardSet set) {
    return set.chunks > 0 || primaries.containsValue(set) || collections.containsValue(set);
  }

  /** One round of the balancer. */
  void balance() {
    for (ShardSet set : in(Phase.DRAINING)) {
      if (balancerOn && set.chunks > 0 && run.now() >= set.downUntil) {
        set.chunks--;
        run.random.oneOf(in(Phase.ACTIVE)).chunks++;
      }
    }
  }

  void perform(ClusterAction action, Consumer<Outcome> reply) {
    switch (action) {
      case ClusterAction.AddShard add -> reply.accept(add(set(add.setName())));
      case ClusterAction.StartDrain(String shard) -> reply.accept(remove(set(shard)));
      case ClusterAction.RemoveShard(String shard) -> reply.accept(remove(set(shard)));
      case ClusterAction.StartBalancer _ -> {
        balancerOn = true;
        reply.accept(new Outcome.Done());
      }
      case ClusterAction.MoveCollection(String name, String to) ->
          move(
              name,
              set(to),
              reply,
              () -> {
                collections.put(name, set(to));
                movedOnce.add(name);
              });
      case ClusterAction.MovePrimary(String name, String to) ->
          move(
              name,
              set(to),
              reply,
              () -> {
                primaries.put(name, set(to));
                atPrimary(name).forEach(it -> collections.put(it, set(to)));
              });
    }
  }

  /** Applications fill a new shard at once. */
  private Outcome add(ShardSet set) {
    if (run.now() < set.downUntil) {
      return new Outcome.Refused("133 FailedToSatisfyReadPreference");
    }
    if (!set.isListed()) {
      set.phase = Phase.ACTIVE;
      set.addedAt = run.now();
      set.chunks = run.between(0, 4);
      set.hasStray = run.random.happens(0.2);
      if (run.random.happens(0.6)) {
        primaries.put("db-" + set.name, set);
        IntStream.range(0, run.between(0, 2))
            .forEach(i -> collections.put("db-" + set.name + ".c" + i, set));
      }
    }
    return new Outcome.Done();
  }

  private Outcome remove(ShardSet set) {
    if (!set.isListed() || in(Phase.ACTIVE).equals(List.of(set))) {
      return new Outcome.Refused(set.isListed() ? "20 IllegalOperation" : "70 ShardNotFound");
    }
    if (set.phase == Phase.DRAINING && owns(set)) {
      return new Outcome.Stale("ongoing");
    }
    set.phase = set.phase == Phase.ACTIVE ? Phase.DRAINING : Phase.REMOVED;
    return new Outcome.Done();
  }

  private void move(String what, ShardSet to, Consumer<Outcome> reply, Runnable commit) {
    if (move.isPresent()) {
      reply.accept(new Outcome.Refused("117 ConflictingOperationInProgress"));
      return;
    }
    move = Optional.of(new Move(what, run.now()));
    run.after(
        run.between(1, 25),
        () -> {
          move = Optional.empty();
          if (to.phase == Phase.ACTIVE) {
            commit.run();
          }
          reply.accept(
              to.phase == Phase.ACTIVE
                  ? new Outcome.Done()
                  : new Outcome.Refused("70 ShardNotFound"));
        });
  }
}
