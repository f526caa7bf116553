package io.setkeeper.core.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The order in which the parts of a sharded cluster take the steps of a set's plan: config servers,
 * shards, routers. One replica set is a cluster of one part.
 *
 * <p>A plan has two kinds of steps. An <em>own</em> step concerns the pods of one part. A
 * <em>shared</em> step changes what all have in common, such as a Secret or the FCV. A plan is safe
 * for one set because every member has taken the own steps before the next shared one. The same
 * holds for all processes of a cluster:
 *
 * <pre>
 *   add key   config  shard-0  shard-1  routers   remove key   config  shard-0  shard-1  routers
 * </pre>
 *
 * <ul>
 *   <li>No step begins while the plan of any part waits. So the pods of one part are replaced at a
 *       time, and a fault stops at its first pod.
 *   <li>A shared step begins only if no part has an own step next.
 * </ul>
 *
 * <p>Each part's steps follow from its state, so the order survives an interruption. A part that
 * appears meanwhile catches up before the next shared step.
 *
 * @param own the kinds of own steps. Those of an earlier kind are taken first
 */
public record Lockstep<S>(List<Predicate<S>> own) {
  /** A part's state, the steps that it has left, and the decision of its plan. */
  public record Part<S>(SetState state, List<S> left, Next<S> next) {}

  /** A step, and the index of the part whose plan has it. */
  public record Turn<S>(int part, S step) {}

  public boolean isOwn(S step) {
    return own.stream().anyMatch(kind -> kind.test(step));
  }

  /** The index of the part whose decision is that of the cluster. */
  public int next(List<Part<S>> parts) {
    // Other parts may be unhealthy because of the one whose pods are replaced.
    return first(parts, it -> isBusy(it) && it.state().rollOut().isPresent())
        .or(() -> first(parts, Lockstep::isBusy))
        .or(() -> due(parts.stream().map(Part::left).toList()))
        .orElse(0);
  }

  /** The steps of all parts in their order, each shared one once. */
  public List<Turn<S>> merge(List<List<S>> steps) {
    List<List<S>> left = steps.stream().<List<S>>map(ArrayList::new).toList();
    List<Turn<S>> turns = new ArrayList<>();
    for (Optional<Integer> part = due(left); part.isPresent(); part = due(left)) {
      S step = left.get(part.get()).getFirst();
      turns.add(new Turn<>(part.get(), step));
      for (List<S> its : isOwn(step) ? List.of(left.get(part.get())) : left) {
        its.remove(step);
      }
    }
    return List.copyOf(turns);
  }

  private Optional<Integer> due(List<List<S>> left) {
    return own.stream()
        .flatMap(kind -> first(left, it -> !it.isEmpty() && kind.test(it.getFirst())).stream())
        .findFirst()
        .or(() -> first(left, it -> !it.isEmpty()));
  }

  private static boolean isBusy(Part<?> part) {
    return !(part.next() instanceof Next.Do<?> || part.next() instanceof Next.Finished<?>);
  }

  private static <T> Optional<Integer> first(List<T> all, Predicate<T> test) {
    return IntStream.range(0, all.size()).filter(i -> test.test(all.get(i))).boxed().findFirst();
  }
}
