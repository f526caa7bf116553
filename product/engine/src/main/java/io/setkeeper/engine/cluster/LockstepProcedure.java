package io.setkeeper.engine.cluster;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.sharding.ClusterPlanReason;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ClusterReason;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.StepResult;
import io.setkeeper.mongodb.ClusterRegistry;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The change of a sharded cluster's TLS or authentication mode, with a replica set's procedure for
 * each StatefulSet.
 *
 * <p>Such a change is safe for a replica set because only neighbouring modes run side by side. In a
 * sharded cluster every mongod and mongos connects to the other parts, so the same must hold across
 * all StatefulSets. Two rules ensure it:
 *
 * <ul>
 *   <li>While a part has a rollout or is unhealthy, only its procedure runs. That waits, or returns
 *       to a mode that the part's pods still have.
 *   <li>Otherwise the part furthest from the target takes a step: on a tie config servers, then
 *       shards, then routers. So no part enters a third mode before all have left the first.
 * </ul>
 *
 * <pre>
 *   {config shard routers}:  {A A A} → {B A A} → {B B A} → {B B B} → {C B B} → …
 * </pre>
 *
 * <p>The modes follow from the pod templates alone. So the rules also hold after an interruption,
 * after a change of direction, and for a shard that is added meanwhile.
 */
public final class LockstepProcedure implements SetProcedure {
  private final Parts cluster;
  private final Map<String, Integer> start = new HashMap<>();
  private List<Part> parts = List.of();

  /** A StatefulSet as it was last read, and the procedure that changes it. */
  public record Part(ObservedSet set, SetProcedure procedure) {
    private int progress() {
      return procedure.progress(set);
    }
  }

  /** The reader of a sharded cluster's parts. */
  public interface Parts extends AutoCloseable {
    /** Reads the config servers, the shards and the routers, in this order. */
    List<Part> read();

    /** The obstacles that there are other shards or routers. It needs healthy config servers. */
    List<StepReason> unmanaged();

    @Override
    void close();
  }

  public LockstepProcedure(Parts cluster) {
    this.cluster = cluster;
  }

  /** Opens a procedure for each StatefulSet, and joins those of a sharded cluster. */
  public static SetProcedure of(
      OperationTarget target, Function<OperationTarget, SetProcedure> open) {
    return target.isSharded() ? new LockstepProcedure(parts(target, open)) : open.apply(target);
  }

  private static Parts parts(OperationTarget target, Function<OperationTarget, SetProcedure> open) {
    Map<String, SetProcedure> opened = new HashMap<>();
    return new Parts() {
      private Optional<ClusterRegistry> registry = Optional.empty();

      @Override
      public List<Part> read() {
        return target.parts().stream().map(it -> naming(it.name(), () -> read(it))).toList();
      }

      private Part read(ShardedCluster.Part part) {
        SetProcedure procedure =
            opened.computeIfAbsent(part.name(), _ -> open.apply(target.of(part)));
        return new Part(
            part.role() == ClusterRole.ROUTER
                ? ObservedRouters.read(target.of(part))
                : procedure.read(),
            procedure);
      }

      @Override
      public List<StepReason> unmanaged() {
        try (DeploymentClient client = DeploymentClient.asUser(target)) {
          UnmanagedParts others =
              registry
                  .map(client::unmanaged)
                  .orElseGet(() ->
                      client.unmanaged(client.client(target.parts().getFirst().set()).read()));
          registry = Optional.of(others.registry());
          return others.all();
        }
      }

      @Override
      public void close() {
        opened.values().forEach(SetProcedure::close);
      }
    };
  }

  @Override
  public ObservedSet read() {
    parts = cluster.read();
    return busy().orElse(parts.getFirst()).set();
  }

  /** An outdated manifest starts a rollout in every part. Those still to be reversed come first. */
  private Optional<Part> busy() {
    return parts.stream()
        .filter(it -> it.set().isRollingOut())
        .min(Comparator.comparingInt(Part::progress))
        .or(() -> parts.stream().filter(it -> !it.set().status().healthy()).findFirst());
  }

  @Override
  public Plan plan(ObservedSet focus) {
    Map<Part, Plan> plans = ofEach(SetProcedure::plan);
    Plan longest = furthestBehind(plans).getValue();
    List<Plan.Step> steps = new ArrayList<>();
    for (int left = longest.steps().size(); left > 0; left--) {
      for (var entry : plans.entrySet()) {
        ObservedSet set = entry.getKey().set();
        stepAt(entry.getValue(), left)
            .map(it -> new Plan.Step(set.about(it.what()), it.obstacles(), it.notes()))
            .forEach(steps::add);
      }
    }
    List<StepReason> obstacles = merge(plans, Plan::obstacles);
    if (!steps.isEmpty() && busy().isEmpty()) {
      obstacles.addAll(cluster.unmanaged());
    }
    return new Plan(
        merge(plans, Plan::state), steps, obstacles, merge(plans, Plan::notes), longest.closing());
  }

  @Override
  public List<StepReason> begin(ObservedSet focus) {
    var _ = busy().orElseGet(this::checkedNext);
    return merge(ofEach(SetProcedure::begin), Function.identity());
  }

  @Override
  public List<StepReason> sideEffects(ObservedSet focus) {
    return merge(ofEach(SetProcedure::sideEffects), Function.identity());
  }

  @Override
  public StepResult step(ObservedSet focus) {
    Part part = busy().orElseGet(this::checkedNext);
    return part.procedure().step(part.set()).map(part.set()::about);
  }

  /**
   * The part that takes the next step.
   *
   * @throws BlockedException if another could not follow, such as routers because of their clients
   */
  private Part checkedNext() {
    Map<Part, Plan> plans = ofEach(SetProcedure::plan);
    Map.Entry<Part, Plan> next = furthestBehind(plans);
    int left = next.getValue().steps().size();
    if (left > 0) {
      List<StepReason> obstacles = merge(plans, Plan::obstacles);
      obstacles.addAll(
          merge(plans, plan -> stepAt(plan, left).flatMap(it -> it.obstacles().stream()).toList()));
      obstacles.addAll(cluster.unmanaged());
      BlockedException.throwIfAny(obstacles, ClusterReason.CANT_BEGIN::with);
    }
    return next.getKey();
  }

  /** The mode counts first, because a primary that does not answer adds a step for its user. */
  private static Map.Entry<Part, Plan> furthestBehind(Map<Part, Plan> plans) {
    Comparator<Map.Entry<Part, Plan>> byMode =
        Comparator.comparingInt(it -> it.getKey().progress());
    return plans.entrySet().stream()
        .min(byMode.thenComparingInt(it -> -it.getValue().steps().size()))
        .orElseThrow();
  }

  /** The step that a part takes when it has this many left; none if it is further already. */
  private static Stream<Plan.Step> stepAt(Plan plan, int left) {
    return plan.steps().reversed().stream().skip(left - 1L).limit(1);
  }

  private <T> Map<Part, T> ofEach(BiFunction<SetProcedure, ObservedSet, T> call) {
    Map<Part, T> results = new LinkedHashMap<>();
    parts.forEach(
        it -> results.put(it, naming(it.set().name(), () -> call.apply(it.procedure(), it.set()))));
    return results;
  }

  /** Does some work for one part. A refusal names that part. */
  private static <T> T naming(String part, Supplier<T> work) {
    try {
      return work.get();
    } catch (BlockedException e) {
      throw new BlockedException(
          (StepResult.Blocked) e.blocked().map(it -> ClusterPlanReason.IN_PART.with(part, it)));
    }
  }

  /** A reason that all parts have appears once. Any other names its part. */
  private static <T> List<StepReason> merge(
      Map<Part, T> results, Function<T, List<StepReason>> reasons) {
    Set<StepReason> merged = new LinkedHashSet<>();
    results.forEach((part, result) -> {
      for (StepReason reason : reasons.apply(result)) {
        boolean isCommon =
            results.values().stream().map(reasons).allMatch(it -> it.contains(reason));
        merged.add(isCommon ? reason : part.set().about(reason));
      }
    });
    return new ArrayList<>(merged);
  }

  /** Each part counts from its first read, so that a new shard is no step back. */
  @Override
  public int progress(ObservedSet focus) {
    return parts.stream()
        .mapToInt(it -> it.progress() - start.computeIfAbsent(it.set().name(), _ -> it.progress()))
        .sum();
  }

  @Override
  public List<StepReason> advice(ObservedSet focus) {
    Part part = busy().orElse(parts.getFirst());
    return part.procedure().advice(part.set());
  }

  @Override
  public void close() {
    cluster.close();
  }
}
