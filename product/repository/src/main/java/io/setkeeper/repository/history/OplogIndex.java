package io.setkeeper.repository.history;

import io.setkeeper.core.state.OpTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The archived oplog of one replica set, indexed: that of a year has thousands of segments. */
final class OplogIndex {
  /** The segments that are within no other, by their first entry. Their ends ascend, too. */
  private final NavigableMap<OpTime, OplogSegment> needed = new TreeMap<>();

  /** The first and the last entry of each part without a gap. */
  private final NavigableMap<OpTime, OpTime> whole = new TreeMap<>();

  OplogIndex(List<OplogSegment> segments) {
    List<OplogSegment> sorted = new ArrayList<>(segments);
    sorted.sort(
        Comparator.comparing(OplogSegment::from)
            .thenComparing(OplogSegment::to, Comparator.reverseOrder())
            .thenComparing(OplogSegment::completeThrough, Comparator.reverseOrder()));
    for (OplogSegment segment : sorted) {
      if (needed.isEmpty() || !segment.isWithin(needed.lastEntry().getValue())) {
        needed.put(segment.from(), segment);
        boolean isConnected =
            !whole.isEmpty() && segment.from().compareTo(whole.lastEntry().getValue()) <= 0;
        whole.put(isConnected ? whole.lastKey() : segment.from(), segment.to());
      }
    }
  }

  /** The segments that are within no other, the oldest first. */
  List<OplogSegment> needed() {
    return List.copyOf(needed.values());
  }

  /** The last entry up to which nothing is missing after this one. */
  OpTime reach(OpTime entry) {
    return Optional.ofNullable(whole.floorEntry(entry))
        .map(Map.Entry::getValue)
        .filter(end -> end.compareTo(entry) > 0)
        .orElse(entry);
  }

  /** The last second that is complete after this entry. */
  long lastSecond(OpTime entry) {
    OpTime end = reach(entry);
    return Optional.ofNullable(needed.floorEntry(end))
        .map(Map.Entry::getValue)
        .filter(last -> last.to().equals(end))
        .map(OplogSegment::completeThrough)
        .orElse(end.seconds() - 1);
  }

  /** The plan that brings a base backup to a later time; empty if there is a gap before that. */
  Optional<RecoveryPlan> plan(BaseBackup copy, Limit limit) {
    OpTime end = reach(copy.at());
    if (!limit.isReachedBy(end)) {
      // After a shutdown, the last entry is also the state of the following seconds.
      return limit.second() <= lastSecond(copy.at()) ? plan(copy, Limit.at(end)) : Optional.empty();
    }
    List<OplogSegment> used = new ArrayList<>();
    for (OpTime reached = copy.at(); !limit.isReachedBy(reached); reached = used.getLast().to()) {
      // Of those that have this entry, it reaches the furthest.
      used.add(needed.headMap(reached, true).lastEntry().getValue());
    }
    return Optional.of(new RecoveryPlan(copy, used, limit));
  }
}
