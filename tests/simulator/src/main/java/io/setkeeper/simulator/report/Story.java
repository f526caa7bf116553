package io.setkeeper.simulator.report;

import io.setkeeper.simulator.trace.Trace;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
record Story(
    List<Moment> moments,
    List<Trace.Event> lost,
    Map<String, List<Stretch>> states,
    List<Stretch> faults,
    long end) {
  /** The order of pods by ordinal: mongo-2 comes before mongo-10. */
  static final Comparator<String> BY_ORDINAL =
      Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

  static Story of(List<Trace.Event> events, long end) {
    List<Trace.Event> kept =
        events.stream().filter(event -> event.kind() != Trace.Kind.LOST).toList();
    List<Moment> moments =
        IntStream.range(0, kept.size()).mapToObj(i -> new Moment(i, kept.get(i))).toList();
    return new Story(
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
        .filter(pod -> !Stretch.between(pod.getValue(), begin, end).isEmpty())
        .map(Map.Entry::getKey)
        .toList();
  }
}
