package io.setkeeper.status.advise.query;

import io.setkeeper.status.advise.query.SlowTotals.Measure;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The slow operations that have one shape.
 *
 * @param applications the {@code appName} of up to ten clients, sorted. Clients choose them, so
 *     print them with {@link QueryShape#printable}
 * @param members where the operations ran, sorted
 * @param plans the totals for each {@code planSummary}, which is empty if mongod reported none
 */
public record SlowShape(
    QueryShape query,
    List<String> applications,
    List<String> members,
    Map<String, SlowTotals> plans) {
  private static final int MAX_APPLICATIONS = 10;
  private static final int MAX_PLANS = 8;

  /** Sorts the most expensive shape first. */
  static final Comparator<SlowShape> BY_TIME =
      Comparator.<SlowShape>comparingLong(it -> -it.totals().get(Measure.MICROS))
          .thenComparing(it -> it.query().toString());

  public SlowTotals totals() {
    SlowTotals sum = SlowTotals.NONE;
    for (SlowTotals totals : plans.values()) {
      sum = sum.plus(totals);
    }
    return sum;
  }

  public long count() {
    return totals().count();
  }

  public Duration time() {
    return totals().time();
  }

  /** The plan that took the most time, such as {@code IXSCAN { due: 1 }}; empty if unknown. */
  public String plan() {
    return plans.entrySet().stream()
        .filter(it -> !it.getKey().isEmpty())
        .max(Comparator.comparingLong(it -> it.getValue().get(Measure.MICROS)))
        .map(Map.Entry::getKey)
        .orElse("");
  }

  SlowShape plus(SlowShape other) {
    Map<String, SlowTotals> all = new TreeMap<>(plans);
    other.plans.forEach((plan, totals) ->
        all.merge(
            all.size() < MAX_PLANS || all.containsKey(plan) ? plan : "", totals, SlowTotals::plus));
    return new SlowShape(
        query,
        union(applications, other.applications, MAX_APPLICATIONS),
        union(members, other.members, Integer.MAX_VALUE),
        all);
  }

  private static List<String> union(List<String> some, Collection<String> more, int limit) {
    return some.size() >= limit || some.containsAll(more)
        ? some
        : Stream.concat(some.stream(), more.stream()).distinct().limit(limit).sorted().toList();
  }
}
