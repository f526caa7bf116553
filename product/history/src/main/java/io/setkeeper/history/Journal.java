package io.setkeeper.history;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What one sidecar has seen, and the stored history may lack. Its times are by a monotonic clock.
 *
 * <p>Every sidecar keeps a journal of the whole set, and one of them writes it: see {@link
 * HistoryObservation.Duty}. A sidecar that takes over adds what it has seen since the last write.
 * So nothing is lost if the writer dies, or if the API server is unavailable, and nothing is
 * written twice. If it has started after the last write, and so have all others, the time in
 * between is unknown.
 *
 * @param since the first pass; empty before it, and once the journal has been written
 * @param common the marks that every sidecar sees
 * @param own the marks that only this sidecar knows of. It writes them whatever its duty is.
 * @param recorder who had written the lanes when this sidecar last looked
 * @param hasNews whether anything has changed since then
 */
public record Journal(
    Optional<Instant> since,
    HistoryObservation sighting,
    Map<String, Lane> lanes,
    List<Mark> common,
    List<Mark> own,
    History.Recorder recorder,
    boolean hasNews) {
  /** The journal of a sidecar that has just started. */
  public static final Journal EMPTY =
      new Journal(
          Optional.empty(),
          HistoryObservation.NONE,
          Map.of(),
          List.of(),
          List.of(),
          History.EMPTY.recorder(),
          false);

  /** This journal after a pass. */
  public Journal with(News news) {
    Map<String, Lane> all = new HashMap<>(lanes);
    news.sighting().states().keySet().forEach(member -> all.putIfAbsent(member, Lane.EMPTY));
    for (String member : news.silent().keySet()) {
      if (sighting.state(member) == LaneState.PRIMARY && news.since(member).isBefore(news.at())) {
        all.computeIfPresent(History.SET, (_, set) -> set.with(news.since(member), LaneState.AWAY));
      }
    }
    all.replaceAll((member, lane) ->
        lane.state() == LaneState.ABSENT && !news.sighting().states().containsKey(member)
            ? lane
            : lane.with(news.since(member), news.sighting().state(member)));
    return new Journal(
        sighting.equals(HistoryObservation.NONE) ? Optional.of(news.at()) : since,
        news.sighting(),
        Bounds.USUAL.lanes(all, news.at()),
        Bounds.USUAL.marks(Marks.merged(common, news.common()), news.at()),
        Bounds.USUAL.marks(Marks.merged(own, news.own()), news.at()),
        recorder,
        true);
  }

  /** Whether the stored history is worth a request. */
  public boolean isDue() {
    boolean mayBeOutdated =
        sighting.duty() == HistoryObservation.Duty.DEPUTY
            && recorder.term() != sighting.self().term();
    return !sighting.isForming()
        && (!own.isEmpty() || (hasNews && (mayBeOutdated || takesOverFrom(recorder))));
  }

  /** Whether the stored history needs a last write before this sidecar ends. */
  public boolean isDueAtEnd() {
    return !sighting.isForming() && (!own.isEmpty() || isSelf(recorder));
  }

  /** Whether it is this sidecar's turn to write the lanes, after that one. */
  boolean takesOverFrom(History.Recorder last) {
    return sighting.state(History.SET) != LaneState.UNKNOWN
        && switch (sighting.duty()) {
          case PRIMARY -> true;
          case DEPUTY -> isSelf(last) || !sighting.reporting().contains(last.pod());
          case NONE -> isSelf(last);
        };
  }

  boolean isSelf(History.Recorder other) {
    return other.pod().equals(sighting.self().pod());
  }
}
