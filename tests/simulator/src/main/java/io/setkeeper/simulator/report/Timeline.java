package io.setkeeper.simulator.report;

import io.setkeeper.simulator.trace.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The events of a run, prepared for drawing.
 *
 * @param moments all events except lost messages
 * @param lost the messages that were lost
 * @param states the states of each pod's member, with the pods in the order of their ordinals
 * @param end the end of the run, in milliseconds
 */
record Timeline(
    List<Moment> moments,
    List<Trace.Event> lost,
    Map<String, List<TimeSpan>> states,
    List<TimeSpan> faults,
    long end) {
  /** The order of pods by ordinal: mongo-2 comes before mongo-10. */
  static final Comparator<String> BY_ORDINAL =
      Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

  static Timeline of(List<Trace.Event> events, long end) {
    List<Trace.Event> kept =
        events.stream().filter(event -> event.kind() != Trace.Kind.LOST).toList();
    List<Moment> moments =
        IntStream.range(0, kept.size()).mapToObj(i -> new Moment(i, kept.get(i))).toList();
    return new Timeline(
        moments,
        events.stream().filter(event -> event.kind() == Trace.Kind.LOST).toList(),
        States.of(moments, end),
        FaultSpans.of(moments, end),
        end);
  }

  Stream<Moment> all(Trace.Kind kind) {
    return moments.stream().filter(moment -> moment.is(kind));
  }

  /** Returns the events in a lane between two moments. */
  Stream<Moment> in(String lane, long begin, long end) {
    return between(begin, end).filter(moment -> moment.event().lane().equals(lane));
  }

  /** Returns the events between two moments. */
  Stream<Moment> between(long begin, long end) {
    return moments.stream()
        .filter(moment -> moment.event().at() >= begin && moment.event().at() < end);
  }

  /** Returns the pods that existed between two moments. */
  List<String> pods(long begin, long end) {
    return states.entrySet().stream()
        .filter(pod -> !TimeSpan.between(pod.getValue(), begin, end).isEmpty())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The sequence of states of each pod's member. */
  private static final class States {
    /** The pod exists, but its mongod does not run yet. */
    static final String PENDING = "PENDING";

    /** The mongod runs, but has no config yet. */
    static final String STARTUP = "STARTUP";

    /** The mongod does not run. */
    static final String DOWN = "DOWN";

    private static final String NONE = "";

    private final long end;
    private final Map<String, List<TimeSpan>> ended = new TreeMap<>(Timeline.BY_ORDINAL);
    private final Map<String, TimeSpan> now = new TreeMap<>();

    private States(long end) {
      this.end = end;
    }

    /** Returns the states by pod, in the order of the ordinals. */
    static Map<String, List<TimeSpan>> of(List<Moment> moments, long end) {
      States states = new States(end);
      moments.forEach(states::happens);
      List.copyOf(states.now.keySet()).forEach(pod -> states.enter(pod, NONE, end, -1));
      return states.ended;
    }

    private void happens(Moment moment) {
      switch (moment.event().kind()) {
        case STATE -> enter(moment, moment.event().text());
        case POD -> {
          String text = moment.event().text();
          if (text.endsWith(" created")) {
            enter(moment, PENDING);
          } else if (text.endsWith("mongod starts")) {
            enter(moment, STARTUP);
          } else if (text.endsWith("mongod is killed") || text.endsWith("machine goes off")) {
            enter(moment, DOWN);
          } else if (text.endsWith("has terminated") || text.endsWith("force-deleted")) {
            enter(moment, NONE);
          }
        }
        default -> {}
      }
    }

    private void enter(Moment moment, String state) {
      enter(moment.pod(), state, moment.event().at(), moment.number());
    }

    private void enter(String pod, String state, long at, int cause) {
      List<TimeSpan> before = ended.computeIfAbsent(pod, p -> new ArrayList<>());
      TimeSpan last = now.remove(pod);
      if (last != null && at > last.from()) {
        before.add(new TimeSpan(last.from(), at, last.what(), last.cause()));
      }
      if (!state.equals(NONE) && at < end) {
        now.put(pod, new TimeSpan(at, at, state, cause));
      }
    }
  }
}
