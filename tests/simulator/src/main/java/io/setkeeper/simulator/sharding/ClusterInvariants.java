package io.setkeeper.simulator.sharding;

import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.sharding.ClusterAction;
import io.setkeeper.core.sharding.ClusterDecision;
import io.setkeeper.simulator.mark.ShardingMarks;
import io.setkeeper.simulator.sharding.ShardSet.Phase;
import java.util.Optional;
import java.util.stream.Stream;

/** What must never happen to a sharded cluster. The checks use its true state, and no snapshot. */
record ClusterInvariants(ShardingRun run) {
  /**
   * Checks a command that reaches a router.
   *
   * @param begun the second in which its pass began
   */
  void arrives(ClusterDecision.Act act, int begun) {
    ShardSet set = run.mongo.set(act.statefulSet());
    ClusterAction action = act.action();
    String what = act.reason().what();
    never(
        Stream.of(run.owner.hold, run.owner.paused, set.paused)
            .anyMatch(it -> it.hasBeen(true, run.now())),
        "held-clusters-stay",
        what + ", during a hold or a pause");
    if (action instanceof ClusterAction.AddShard) {
      added(set, what);
      return;
    }
    never(set.drain.hasBeen(false, run.now()), "drained-on-order", what + ", without an order");
    if (action instanceof ClusterAction.MoveCollection
        || action instanceof ClusterAction.MovePrimary) {
      never(
          run.mongo.move.filter(it -> it.since() < begun).isPresent(),
          "one-move-at-a-time",
          what + ", during an earlier move");
    }
    never(
        action instanceof ClusterAction.MovePrimary move
            && run.mongo.features.isSince(8, 0)
            && !run.mongo.atPrimary(move.database()).isEmpty(),
        "collections-move-first",
        what + ", which fails the writes to its collections");
  }

  private void added(ShardSet set, String what) {
    if (set.isListed()) {
      run.marks.reached(ShardingMarks.ADDED_TWICE);
      return;
    }
    never(
        run.now() < Math.max(set.votesFrom, set.userFrom),
        "shards-join-whole",
        what + ", which lacks a vote or its user");
    never(
        set.phase == Phase.REMOVED || set.drain.hasBeen(true, run.now()),
        "removed-shards-stay-out",
        what + ", which was removed, or is to be");
    never(
        run.mongo.listed().stream().anyMatch(it -> it.directClients || set.directClients),
        "direct-clients-have-one-shard",
        what + ", as the second one");
  }

  /** Checks a set of which a coordinator says that it may be deleted. */
  void mayBeDeleted(ShardSet set) {
    never(
        set.isListed() || run.mongo.owns(set) || set.hasStray,
        "deleted-shards-are-empty",
        set.name + " is reported as removed, but is a shard or has data");
  }

  /** A set that is not where its annotation wants it. */
  Optional<ShardSet> misplaced() {
    return run.mongo.sets.stream()
        .filter(it ->
            it.drain.isOn() ? it.isListed() : it.phase == Phase.NEW || it.phase == Phase.DRAINING)
        .findFirst();
  }

  void checkEnd() {
    misplaced()
        .ifPresent(
            it -> run.found(new Violation("shards-in-the-end", it.name + " is still " + it.phase)));
  }

  private void never(boolean happens, String invariant, String what) {
    if (happens) {
      run.found(new Violation(invariant, what));
    }
  }
}
