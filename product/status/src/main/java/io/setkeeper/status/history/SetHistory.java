package io.setkeeper.status.history;

import io.setkeeper.history.Bounds;
import io.setkeeper.history.History;
import io.setkeeper.history.Lane;
import io.setkeeper.history.LaneState;
import io.setkeeper.history.Mark;
import io.setkeeper.manifests.model.StatefulSetObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What happened to a set between two times.
 *
 * @param lanes by ordinal
 * @param withoutPrimary the times in which the set had no primary ({@link LaneState#AWAY}), or lost
 *     it again and again ({@link LaneState#UNSTABLE})
 * @param marks the oldest first
 * @param notes sentences that say why the history is empty or ends early, with the remedy
 */
public record SetHistory(
    String namespace,
    String statefulSet,
    Instant from,
    Instant to,
    List<MemberLane> lanes,
    List<Period> withoutPrimary,
    List<Mark> marks,
    List<String> notes) {
  /**
   * The default time between two passes. A shorter gap is not shown, because no sidecar looks at
   * the set between two passes either. A mongod leaves such a gap if it ends while its sidecar
   * waits for an answer.
   */
  private static final Duration PASS_INTERVAL = Duration.ofSeconds(5);

  /**
   * The states of a member.
   *
   * @param member the name of its pod, or else its host
   * @param periods the oldest first; none for a time in which it was no member
   */
  public record MemberLane(String member, List<Period> periods) {}

  /** A time with one state. */
  public record Period(LaneState state, Instant from, Instant to) {}

  /**
   * Lays out a stored history.
   *
   * @param isWatched whether its last states still hold; otherwise the time since is not known
   */
  public static SetHistory of(
      String namespace,
      String statefulSet,
      History history,
      boolean isWatched,
      Instant now,
      List<String> notes) {
    // This machine's clock may be behind the cluster's.
    Instant to =
        Stream.concat(
                Stream.of(now, history.until().plusMillis(1)),
                history.marks().stream().map(Mark::last))
            .max(Comparator.naturalOrder())
            .orElseThrow();
    Function<String, List<Period>> periods =
        member -> {
          Lane lane = history.lane(member).withoutGapsBelow(PASS_INTERVAL);
          boolean holds = isWatched || lane.state() == LaneState.ABSENT;
          return periods(holds ? lane : lane.with(history.until(), LaneState.UNKNOWN), to);
        };
    List<MemberLane> lanes =
        history.lanes().keySet().stream()
            .filter(member -> !member.equals(History.SET))
            .sorted(
                Comparator.comparingInt(member ->
                    StatefulSetObject.ordinal(member, statefulSet).orElse(Integer.MAX_VALUE)))
            .map(member -> new MemberLane(member, periods.apply(member)))
            .toList();
    List<Period> withoutPrimary =
        periods.apply(History.SET).stream()
            .filter(it -> it.state() == LaneState.AWAY || it.state() == LaneState.UNSTABLE)
            .toList();
    Instant from =
        Stream.concat(
                lanes.stream().flatMap(lane -> lane.periods().stream()).map(Period::from),
                history.marks().stream().map(Mark::at))
            .min(Comparator.naturalOrder())
            .orElse(to);
    return new SetHistory(
            namespace, statefulSet, from, to, lanes, withoutPrimary, history.marks(), notes)
        .since(to.minus(Bounds.AGE));
  }

  private static List<Period> periods(Lane lane, Instant to) {
    List<Period> all = new ArrayList<>();
    Instant end = to;
    for (Lane.Change change : lane.changes().reversed()) {
      if (change.state() != LaneState.ABSENT && change.at().isBefore(end)) {
        all.add(new Period(change.state(), change.at(), end));
      }
      end = change.at();
    }
    return List.copyOf(all.reversed());
  }

  /** The part from this time on. A series of marks that reaches into it is kept whole. */
  public SetHistory since(Instant time) {
    return new SetHistory(
        namespace,
        statefulSet,
        later(from, time),
        later(to, time),
        lanes.stream()
            .map(lane -> new MemberLane(lane.member(), cut(lane.periods(), time)))
            .filter(lane -> !lane.periods().isEmpty())
            .toList(),
        cut(withoutPrimary, time),
        marks.stream().filter(mark -> !mark.last().isBefore(time)).toList(),
        notes);
  }

  private static List<Period> cut(List<Period> periods, Instant time) {
    return periods.stream()
        .filter(it -> it.to().isAfter(time))
        .map(it -> new Period(it.state(), later(it.from(), time), it.to()))
        .toList();
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }
}
