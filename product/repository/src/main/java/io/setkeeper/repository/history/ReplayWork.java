package io.setkeeper.repository.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The cost of replaying an oplog segment, and its distribution over time. The unit is the insert of
 * a small document. A base backup can be in the middle of a segment, and writes come in bursts, so
 * the total alone would not tell how much a restore replays.
 *
 * @param quantiles seconds that each stand for an equal share of the total
 */
public record ReplayWork(long total, List<Long> quantiles) {
  /** No work, or that of a segment that does not record it. */
  public static final ReplayWork NONE = new ReplayWork(0, List.of());

  private static final int QUANTILES = 16;

  public ReplayWork {
    quantiles = List.copyOf(quantiles);
  }

  /** Summarizes the work of each second. */
  public static ReplayWork of(SortedMap<Long, Long> bySecond) {
    long total = bySecond.values().stream().mapToLong(Long::longValue).sum();
    List<Long> quantiles = new ArrayList<>();
    long sum = 0;
    for (Map.Entry<Long, Long> second : bySecond.entrySet()) {
      sum += second.getValue();
      while (sum > (quantiles.size() + 0.5) * total / QUANTILES) {
        quantiles.add(second.getKey());
      }
    }
    return new ReplayWork(total, quantiles);
  }

  /** The work after one second, up to and including another. */
  long between(long after, long to) {
    return total
        * quantiles.stream().filter(it -> it > after && it <= to).count()
        / Math.max(1, quantiles.size());
  }
}
