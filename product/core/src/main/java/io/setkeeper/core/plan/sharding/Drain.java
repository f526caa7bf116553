package io.setkeeper.core.plan.sharding;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.sharding.Candidate;
import io.setkeeper.core.sharding.ClusterDecision;
import io.setkeeper.core.sharding.ClusterPart;
import io.setkeeper.core.sharding.ClusterReconciler;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.sharding.ClusterSnapshot;
import io.setkeeper.core.sharding.CollectionSize;
import io.setkeeper.core.sharding.DrainSpace;
import io.setkeeper.core.sharding.NameList;
import io.setkeeper.core.sharding.Shard;
import io.setkeeper.core.sharding.ShardDrain;
import io.setkeeper.core.sharding.ShardState;
import io.setkeeper.core.state.Plural;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The plan that orders the drain of a shard, and follows it. The coordinator moves the data ({@link
 * ShardDrain}).
 *
 * <p>Before MongoDB 8.3 nothing cancels a drain, so every check precedes the request. The plan ends
 * only on the evidence that the cluster has removed the shard, because a person then deletes its
 * volumes.
 */
public record Drain(ClusterSnapshot cluster, String statefulSet) {
  /** The time that the balancer gets to move a range once the recipient can accept it. */
  private static final Duration RANGE_MOVE = Duration.ofMinutes(15);

  /** The default of {@code orphanCleanupDelaySecs} from 8.2 on. Earlier defaults are shorter. */
  private static final Duration DEFAULT_CLEANUP_DELAY = Duration.ofHours(1);

  /** The only step. */
  public enum Step {
    ORDER
  }

  /** Whether the StatefulSet has the request. */
  public boolean isOrdered() {
    return cluster.layout().part(statefulSet).filter(it -> it.orders().drain()).isPresent();
  }

  /** Whether the StatefulSet asks to remain a shard when it is empty. */
  public boolean holdsRemoval() {
    return cluster.layout().part(statefulSet).filter(it -> it.orders().holdsRemoval()).isPresent();
  }

  /** Decides what to do next. */
  public Next<Step> next() {
    ClusterDecision decision = ClusterReconciler.decide(cluster, statefulSet);
    String why = decision.reason().why();
    return switch (cluster.state(statefulSet)) {
      case REMOVED -> new Next.Finished<>();
      case UNKNOWN -> new Next.Wait<>(ShardPlanReason.CLUSTER_UNKNOWN.with(why));
      case JOINING, OUTSIDE ->
          isOrdered()
                  && cluster.candidates().get(statefulSet)
                      instanceof Candidate.Unknown(String cause)
              ? new Next.Wait<>(ShardPlanReason.REMOVAL_UNKNOWN.with(cause))
              : new Next.Refuse<>(ShardPlanReason.NO_SHARD.with(why));
      case ACTIVE, DRAINING ->
          isOrdered()
              ? follow(decision)
              : obstacle().<Next<Step>>map(Next.Refuse::new).orElse(new Next.Do<>(Step.ORDER));
    };
  }

  /** A request that has to wait would take effect when its checks are out of date. */
  private Optional<StepReason> obstacle() {
    List<ClusterPart> involved =
        cluster.layout().parts().stream()
            .filter(it -> it.role() == ClusterRole.CONFIG || it.name().equals(statefulSet))
            .toList();
    return Stream.of(
            ShardDrain.obstacle(cluster, statefulSet).stream()
                .map(ShardPlanReason.CANT_DRAIN::with),
            involved.stream()
                .flatMap(it -> it.orders().hold().stream())
                .filter(OperationKind.DRAIN::waitsFor)
                .map(ShardPlanReason.HELD::with),
            involved.stream()
                .filter(it -> it.statefulSet().paused())
                .map(it -> ShardPlanReason.PAUSED.with(it.name())))
        .flatMap(Function.identity())
        .findFirst();
  }

  /**
   * The coordinator repeats a command that has failed, so that is no reason to stop. The balancer
   * cuts pieces off a large chunk: then only the others' count shows its progress.
   */
  private Next<Step> follow(ClusterDecision decision) {
    if (decision instanceof ClusterDecision.Refuse
        && !cluster.layout().failures().containsKey(statefulSet)) {
      return new Next.Halt<>(ShardPlanReason.STUCK.with(decision.reason().why()));
    }
    if (decision.reason().rule().equals(ShardDrain.HELD_RULE)) {
      return new Next.Halt<>(ShardPlanReason.REMOVAL_HELD.with());
    }
    Shard shard = shard();
    long chunks = cluster.known().orElseThrow().shards().stream().mapToLong(Shard::chunks).sum();
    List<String> left = new ArrayList<>();
    left.add(
        shard.chunks() == 0 ? "0 chunks" : shard.chunks() + " of " + Plural.of(chunks, "chunk"));
    shard.remaining().ifPresent(it -> left.add(Plural.of(it.collections().count(), "collection")));
    left.add(Plural.of(shard.databases().count(), "database"));
    return new Next.Wait<>(
        decision instanceof ClusterDecision.Act
            ? ShardPlanReason.DRAIN_STEP.with(left, decision.reason().what())
            : ShardPlanReason.DRAIN_WAITS.with(
                left, decision.reason().what(), decision.reason().why()));
  }

  /**
   * Whether it is normal that nothing has changed for this time. Hours may pass during the copy of
   * a collection or a database, during an index build, or outside the balancer's window.
   *
   * @param cleanupDelay asks a shard for its {@code orphanCleanupDelaySecs}, before which no range
   *     can return to it
   */
  public boolean explains(
      Duration standstill, Function<ClusterPart, Optional<Duration>> cleanupDelay) {
    String rule = ClusterReconciler.decide(cluster, statefulSet).reason().rule();
    return (rule.equals(ShardDrain.CHUNKS_RULE)
            && mayAwaitCleanup(standstill.minus(RANGE_MOVE), cleanupDelay))
        || rule.equals(ShardDrain.INDEX_RULE)
        || cluster
            .known()
            .filter(it -> !it.moves().isEmpty() || it.balancer().window().isPresent())
            .isPresent();
  }

  private boolean mayAwaitCleanup(
      Duration overdue, Function<ClusterPart, Optional<Duration>> cleanupDelay) {
    return overdue.isNegative()
        || cluster.layout().parts().stream()
            .filter(it -> cluster.state(it.name()) == ShardState.ACTIVE)
            .map(it -> cleanupDelay.apply(it).orElse(DEFAULT_CLEANUP_DELAY))
            .anyMatch(delay -> overdue.compareTo(delay) < 0);
  }

  /** The shard, while the cluster lists it. */
  public Shard shard() {
    return cluster.shard(statefulSet).orElseThrow();
  }

  /** The databases that take no writes to unsharded collections while they move. */
  public NameList blockedDatabases() {
    return cluster.known().orElseThrow().features().isSince(8, 0)
        ? NameList.EMPTY
        : shard().databases();
  }

  /** This shard and the others that are being drained, or that have a request for it. */
  public List<Shard> leaving() {
    return cluster.known().orElseThrow().shards().stream()
        .filter(shard ->
            shard.draining()
                || cluster
                    .layout()
                    .partOf(shard)
                    .filter(it -> it.orders().drain() || it.name().equals(statefulSet))
                    .isPresent())
        .toList();
  }

  /**
   * The free bytes that each remaining shard needs, by StatefulSet; empty if a size is unknown.
   *
   * @param collections those with data on a {@link #leaving} shard
   */
  public Optional<Map<String, Long>> neededRoom(List<CollectionSize> collections) {
    DrainSpace space =
        new DrainSpace(cluster.layout(), cluster.known().orElseThrow(), leaving(), collections);
    Map<String, Long> needed = new TreeMap<>();
    for (Shard shard : space.staying()) {
      Optional<ClusterPart> part = cluster.layout().partOf(shard);
      if (shard.bytes().isEmpty() || part.isEmpty()) {
        return Optional.empty();
      }
      needed.put(part.get().name(), space.neededOn(shard));
    }
    return Optional.of(needed);
  }
}
