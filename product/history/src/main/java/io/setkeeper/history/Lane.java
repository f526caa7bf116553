package io.setkeeper.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The states of one member over time.
 *
 * @param changes the oldest first; each state lasts until the next change
 */
public record Lane(List<Change> changes) {
  /** The lane of somebody who never was a member. */
  public static final Lane EMPTY = new Lane(List.of());

  /** The beginning of a state. */
  public record Change(Instant at, LaneState state) {}

  public Lane {
    changes = List.copyOf(changes);
  }

  /** A lane in which no change lies before an earlier one, or repeats its state. */
  public static Lane of(List<Change> changes) {
    return EMPTY.with(changes);
  }

  /** The last state. */
  public LaneState state() {
    return last(changes);
  }

  boolean beginsAs(LaneState first) {
    return !changes.isEmpty() && changes.getFirst().state() == first;
  }

  /** This lane with a further change. One that is not later than the last takes its place. */
  public Lane with(Instant at, LaneState state) {
    return state == state() ? this : with(List.of(new Change(at, state)));
  }

  Lane with(List<Change> further) {
    List<Change> all = new ArrayList<>(changes);
    for (Change change : further) {
      boolean isLater = all.isEmpty() || change.at().isAfter(all.getLast().at());
      Instant at = isLater ? change.at() : all.removeLast().at();
      if (change.state() != last(all)) {
        all.add(new Change(at, change.state()));
      }
    }
    return new Lane(all);
  }

  private static LaneState last(List<Change> changes) {
    return changes.isEmpty() ? LaneState.ABSENT : changes.getLast().state();
  }

  /** This lane without the unknown periods that have ended within that time. */
  public Lane withoutGapsBelow(Duration limit) {
    List<Change> kept = new ArrayList<>();
    for (Change change : changes) {
      if (last(kept) == LaneState.UNKNOWN && kept.getLast().at().plus(limit).isAfter(change.at())) {
        kept.removeLast();
      }
      kept.add(change);
    }
    return of(kept);
  }

  /** This lane without the periods that have ended by that time. */
  Lane since(Instant time) {
    int first = 0;
    while (first + 1 < changes.size() && !changes.get(first + 1).at().isAfter(time)) {
      first++;
    }
    return first == 0 ? this : of(changes.subList(first, changes.size()));
  }

  Lane retimed(UnaryOperator<Instant> time) {
    return of(changes.stream().map(it -> new Change(time.apply(it.at()), it.state())).toList());
  }

  /** A shorter lane: the two neighbours that are shortest together become one unstable period. */
  Lane folded() {
    int shortest = 0;
    for (int i = 1; i + 2 < changes.size(); i++) {
      if (lengthOfTwo(i).compareTo(lengthOfTwo(shortest)) < 0) {
        shortest = i;
      }
    }
    List<Change> all = new ArrayList<>(changes);
    all.set(shortest, new Change(all.get(shortest).at(), LaneState.UNSTABLE));
    all.remove(shortest + 1);
    return of(all);
  }

  private Duration lengthOfTwo(int first) {
    return Duration.between(changes.get(first).at(), changes.get(first + 2).at());
  }
}
