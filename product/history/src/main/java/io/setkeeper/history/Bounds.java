package io.setkeeper.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The most that a history holds. Whatever takes the most room gives way first, so one member's
 * crash loop costs only its own detail.
 *
 * @param changes in all lanes together
 */
public record Bounds(int changes, int marks) {
  /** How long anything is kept. */
  public static final Duration AGE = Duration.ofDays(14);

  /** The bounds unless the texts are unusually long. */
  public static final Bounds USUAL = new Bounds(2000, 600);

  /** The bounds for a history that is still too large. */
  public Bounds tighter() {
    return new Bounds(changes * 9 / 10, marks * 3 / 4);
  }

  Map<String, Lane> lanes(Map<String, Lane> lanes, Instant now) {
    Map<String, Lane> kept = new TreeMap<>(lanes);
    kept.replaceAll((_, lane) -> lane.since(now.minus(AGE)));
    kept.values().removeIf(Lane.EMPTY::equals);
    while (kept.values().stream().mapToInt(lane -> lane.changes().size()).sum() > changes) {
      Map.Entry<String, Lane> longest =
          Collections.max(
              kept.entrySet(), Comparator.comparingInt(it -> it.getValue().changes().size()));
      if (longest.getValue().changes().size() > 2) {
        longest.setValue(longest.getValue().folded());
      } else {
        kept.remove(longest.getKey());
      }
    }
    return kept;
  }

  List<Mark> marks(List<Mark> all, Instant now) {
    List<Mark> kept = new ArrayList<>(all);
    kept.removeIf(mark -> mark.last().isBefore(now.minus(AGE)));
    while (kept.size() > marks) {
      kept.remove(mostCommon(mostCommon(kept, Mark::kind), Mark::member).getFirst());
    }
    return kept;
  }

  private static <K> List<Mark> mostCommon(List<Mark> marks, Function<Mark, K> key) {
    Map<K, List<Mark>> groups = new LinkedHashMap<>();
    marks.forEach(
        mark -> groups.computeIfAbsent(key.apply(mark), _ -> new ArrayList<>()).add(mark));
    return Collections.max(groups.values(), Comparator.comparingInt(List::size));
  }
}
