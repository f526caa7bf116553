package io.setkeeper.repository.history;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.Window;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * When each replica set of a StatefulSet was in service, as far as its backups show that. Pure.
 *
 * <p>An archive also covers the time in which its set was stopped, because the set continues the
 * same oplog afterwards. So coverage does not say whose data the applications had. The terms do: a
 * set that starts again elects a primary in a new term, so it ran between any two entries of one
 * term. The pause between two of its terms is its own, unless another set began or ended a term in
 * it.
 *
 * <pre>
 *   terms of a    1111 22222             333333     a was switched away from, and back to
 *   terms of b                 1111111
 *   in service    aaaaaaaaaa???bbbbbbb???aaaaaa
 * </pre>
 *
 * <p>A set that has stopped may have had writes that were never archived, so the seconds up to the
 * first known entry of the next set belong to neither. Two sets that wrote to the repository under
 * one name are both in service.
 */
final class ServiceTimes {
  /** By the {@code replicaSetId}, in order. */
  private final Map<String, List<Window>> periods = new TreeMap<>();

  ServiceTimes(Backups backups) {
    Map<String, Map<Long, Window>> terms = new HashMap<>();
    backups.copies().forEach(it -> add(terms, it.set(), it.at(), it.at().seconds()));
    for (OplogSegment it : backups.segments()) {
      add(terms, it.set(), it.to(), end(it));
      // The first segment of a restored set can begin with an entry from before its service.
      if (it.from().term() == it.to().term()) {
        add(terms, it.set(), it.from(), it.from().seconds());
      }
    }
    Map<String, List<Window>> ran = new HashMap<>();
    terms.forEach((set, own) -> ran.put(set, Window.merged(List.copyOf(own.values()))));
    ran.forEach((set, own) -> periods.put(set, joined(set, own, ran)));
  }

  private static void add(
      Map<String, Map<Long, Window>> terms, String set, OpTime entry, long through) {
    terms
        .computeIfAbsent(set, _ -> new HashMap<>())
        .merge(
            entry.term(),
            new Window(entry.seconds(), through),
            (a, b) -> new Window(Math.min(a.from(), b.from()), Math.max(a.to(), b.to())));
  }

  /** A set's terms, together with the pauses that are its own. */
  private static List<Window> joined(String set, List<Window> own, Map<String, List<Window>> ran) {
    List<Window> all = new ArrayList<>(own);
    for (int i = 1; i < own.size(); i++) {
      Window pause = new Window(own.get(i - 1).to(), own.get(i).from());
      if (ran.entrySet().stream()
          .filter(it -> !it.getKey().equals(set))
          .flatMap(it -> it.getValue().stream())
          .noneMatch(it -> pause.has(it.from()) || pause.has(it.to()))) {
        all.add(pause);
      }
    }
    return Window.merged(all);
  }

  /** Whether a segment is the last one before its set went out of service, or is the newest. */
  boolean endsWith(OplogSegment segment) {
    return periods.getOrDefault(segment.set(), List.of()).stream()
        .anyMatch(it -> it.to() == end(segment));
  }

  private static long end(OplogSegment segment) {
    return Math.max(segment.to().seconds(), segment.completeThrough());
  }

  /** The seconds in which only this set was in service. */
  List<Window> alone(String set) {
    return Window.without(periods.getOrDefault(set, List.of()), others(set));
  }

  /** The other sets that were in service in these seconds, or else next to them. */
  List<String> rivals(String set, Window seconds) {
    long nearest = others(set).stream().mapToLong(it -> distance(it, seconds)).min().orElse(0);
    return periods.entrySet().stream()
        .filter(it -> !it.getKey().equals(set))
        .filter(it -> it.getValue().stream().anyMatch(own -> distance(own, seconds) == nearest))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static long distance(Window a, Window b) {
    return Math.max(0, Math.max(a.from() - b.to(), b.from() - a.to()));
  }

  private List<Window> others(String set) {
    return periods.entrySet().stream()
        .filter(it -> !it.getKey().equals(set))
        .flatMap(it -> it.getValue().stream())
        .toList();
  }
}
