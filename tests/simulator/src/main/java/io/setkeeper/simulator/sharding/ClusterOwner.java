package io.setkeeper.simulator.sharding;

import io.setkeeper.simulator.sharding.ShardSet.Phase;
import io.setkeeper.simulator.trace.Trace;

/** The person who grows and shrinks the cluster, and follows the sidecar's advice in the end. */
final class ClusterOwner {
  private static final int MOST_SETS = 5;

  final RequestAnnotation hold = new RequestAnnotation();
  final RequestAnnotation paused = new RequestAnnotation();
  private final ShardingRun run;

  ClusterOwner(ShardingRun run) {
    this.run = run;
  }

  /** Begins with a new set or a converted one. */
  void begin() {
    ShardSet first = apply();
    first.directClients = run.random.happens(0.3);
    if (first.directClients) {
      run.after(
          run.between(30, 200),
          () -> {
            edit(first, "its direct clients have moved");
            first.directClients = false;
          });
    }
    apply();
  }

  void tick() {
    if (run.now() >= ClusterFaults.END) {
      followAdvice();
    } else if (run.random.happens(0.08)) {
      ShardSet set = run.random.oneOf(run.mongo.sets);
      switch (run.between(0, 11)) {
        case 0 -> forAWhile(hold, "the cluster is held");
        case 1 -> forAWhile(paused, "the config servers are paused");
        case 2 -> forAWhile(set.paused, set.name + " is paused");
        case 3 -> {
          run.note(Trace.Kind.ORDER, "the balancer is stopped");
          run.mongo.balancerOn = false;
        }
        case 4 -> {
          if (run.mongo.sets.size() < MOST_SETS) {
            apply();
          }
        }
        case 5, 6, 7 -> order(set, false);
        default -> order(set, true);
      }
    }
  }

  private ShardSet apply() {
    ShardSet set =
        new ShardSet(
            "shard" + run.mongo.sets.size(),
            run.now() + run.between(0, 30),
            run.now() + run.between(0, 30));
    run.mongo.sets.add(set);
    edit(set, "its StatefulSet is applied");
    return set;
  }

  /**
   * Nobody drains a shard within seconds of its addition, when a second addShard may be on its way.
   */
  private void order(ShardSet set, boolean drain) {
    boolean settled =
        set.phase == Phase.NEW
            ? run.now() < set.votesFrom
            : run.now() - set.addedAt >= RequestAnnotation.GRACE;
    if (drain != set.drain.isOn() && (settled || !drain)) {
      set.drain.set(drain, run.now());
      edit(set, drain ? "its drain is ordered" : "the order to drain it is removed");
    }
  }

  private void forAWhile(RequestAnnotation order, String text) {
    int seconds = run.between(5, 40);
    run.note(Trace.Kind.ORDER, text + " for " + seconds + " s");
    order.set(true, run.now());
    run.after(seconds, () -> order.set(false, run.now()));
  }

  private void followAdvice() {
    run.mongo.in(Phase.DRAINING).forEach(set -> order(set, true));
    run.mongo.listed().forEach(set -> set.hasStray = false);
    if (run.mongo.sets.stream().allMatch(it -> it.drain.isOn() || it.phase == Phase.REMOVED)) {
      apply();
    }
  }

  private void edit(ShardSet set, String text) {
    set.version++;
    run.note(Trace.Kind.ORDER, set.name + ": " + text);
  }
}
