package io.setkeeper.history;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The history of a replica set, as the sidecars store it. Its times are those of the API server.
 *
 * @param lanes by member, and that of the {@link #SET}
 * @param marks the oldest first
 * @param until when the lanes were written last. Their states last beyond it for as long as a
 *     sidecar watches the set, because nothing is written while nothing changes.
 */
public record History(Map<String, Lane> lanes, List<Mark> marks, Instant until, Recorder recorder) {
  /** The name of the set's own lane. It is primary while a member is, and otherwise unavailable. */
  public static final String SET = "*";

  /** The history before anything is recorded. */
  public static final History EMPTY =
      new History(Map.of(), List.of(), Instant.EPOCH, new Recorder("", "", -1));

  /**
   * The sidecar that wrote the lanes last.
   *
   * @param pod empty if that sidecar was about to end
   * @param term the election term of its mongod in the set with this id; -1 if none is known
   */
  public record Recorder(String pod, String replicaSetId, long term) {}

  public History {
    lanes = Collections.unmodifiableMap(new TreeMap<>(lanes));
    marks = List.copyOf(marks);
  }

  /** The lane of a member, or that of the {@link #SET}. */
  public Lane lane(String member) {
    return lanes.getOrDefault(member, Lane.EMPTY);
  }

  /** This history with those of the marks that it does not have. */
  public History with(List<Mark> further) {
    return new History(lanes, Marks.merged(marks, further), until, recorder);
  }

  /** This history without what is too old or too much. */
  public History within(Bounds bounds, Instant now) {
    return new History(bounds.lanes(lanes, now), bounds.marks(marks, now), until, recorder);
  }

  /** This history without later times than this one. */
  History noLaterThan(Instant now) {
    UnaryOperator<Instant> capped = time -> time.isAfter(now) ? now : time;
    Map<String, Lane> all = new TreeMap<>(lanes);
    all.replaceAll((_, lane) -> lane.retimed(capped));
    return new History(
        all, marks.stream().map(it -> it.retimed(capped)).toList(), capped.apply(until), recorder);
  }
}
