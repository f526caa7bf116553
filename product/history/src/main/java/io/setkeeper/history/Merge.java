package io.setkeeper.history;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The decision on one write: what a {@link Journal} adds to the stored history.
 *
 * @param history what to write; empty if nothing is to be written
 * @param rest the journal once that has succeeded
 */
public record Merge(Optional<History> history, Journal rest) {
  /** The clocks of two writers may differ by this much. */
  private static final Duration SKEW = Duration.ofSeconds(3);

  /**
   * Decides.
   *
   * @param steady now, by the journal's clock
   * @param now now, by the history's clock
   * @param isLast whether the sidecar is about to end
   */
  public static Merge of(
      Journal journal, History read, Instant steady, Instant now, boolean isLast) {
    // A time in the future would keep all changes out until it has come.
    History stored = read.until().isAfter(now.plus(SKEW)) ? read.noLaterThan(now) : read;
    UnaryOperator<Instant> clock = time -> now.plus(Duration.between(steady, time));
    List<Mark> own = journal.own().stream().map(it -> it.retimed(clock)).toList();
    History next = stored.with(Marks.withoutNeedlessEnds(stored.marks(), own));
    HistoryObservation sighting = journal.sighting();
    boolean isTurn = journal.takesOverFrom(stored.recorder());
    if (!isTurn || isBehind(sighting, stored, now)) {
      boolean triesAgain = isTurn && sighting.state(History.SET) == LaneState.PRIMARY;
      return new Merge(
          next.equals(stored) ? Optional.empty() : Optional.of(next),
          new Journal(
              journal.since(),
              sighting,
              journal.lanes(),
              journal.common(),
              List.of(),
              stored.recorder(),
              triesAgain));
    }
    Instant recent = stored.until().minus(News.NOTICE);
    next =
        next.with(
            journal.common().stream()
                .map(it -> it.retimed(clock))
                .filter(it -> it.last().isAfter(recent))
                .toList());
    next = next.with(unseenElection(journal, stored, steady, clock).stream().toList());
    History.Recorder known = sighting.hasConfig() ? sighting.self() : stored.recorder();
    History.Recorder recorder =
        new History.Recorder(
            isLast ? "" : sighting.self().pod(), known.replicaSetId(), known.term());
    Map<String, Lane> lanes = lanes(journal, stored, clock);
    boolean isSame =
        next.equals(read) && lanes.equals(stored.lanes()) && recorder.equals(stored.recorder());
    Map<String, Lane> present = new HashMap<>(journal.lanes());
    present.replaceAll((_, lane) -> lane.since(steady));
    return new Merge(
        isSame ? Optional.empty() : Optional.of(new History(lanes, next.marks(), now, recorder)),
        new Journal(Optional.empty(), sighting, present, List.of(), List.of(), recorder, false));
  }

  /**
   * The election of a term that is later than the stored one. No sidecar has a mark for it if it
   * was over before their first passes, as when all pods start at once. Its time is when the
   * primary was first seen.
   */
  private static Optional<Mark> unseenElection(
      Journal journal, History stored, Instant steady, UnaryOperator<Instant> clock) {
    History.Recorder self = journal.sighting().self();
    if (!self.replicaSetId().equals(stored.recorder().replicaSetId())
        || self.term() <= stored.recorder().term()
        || stored.recorder().term() < 0) {
      return Optional.empty();
    }
    return journal
        .sighting()
        .elected()
        .map(member -> {
          Instant at =
              journal.lanes().getOrDefault(member, Lane.EMPTY).changes().stream()
                  .reduce((_, later) -> later)
                  .map(Lane.Change::at)
                  .filter(it -> clock.apply(it).isAfter(stored.until()))
                  .orElse(steady);
          return PassMarks.election(clock.apply(at), member, self.replicaSetId(), self.term());
        });
  }

  /**
   * Whether this mongod has missed an election. A primary that has will step down within seconds.
   * One that stays has a set whose term has gone back, by a recovery or a restore.
   */
  private static boolean isBehind(HistoryObservation sighting, History stored, Instant now) {
    return sighting.hasConfig()
        && sighting.self().replicaSetId().equals(stored.recorder().replicaSetId())
        && sighting.self().term() < stored.recorder().term()
        && (sighting.state(History.SET) != LaneState.PRIMARY
            || now.isBefore(stored.until().plus(News.NOTICE)));
  }

  private static Map<String, Lane> lanes(
      Journal journal, History stored, UnaryOperator<Instant> clock) {
    Optional<Instant> gapEnd =
        journal.since().map(clock).filter(stored.until().plus(SKEW)::isBefore);

    Map<String, Lane> lanes = new HashMap<>(stored.lanes());
    journal.lanes().keySet().forEach(member -> lanes.putIfAbsent(member, Lane.EMPTY));
    lanes.replaceAll((member, known) -> {
      Lane seen = journal.lanes().getOrDefault(member, Lane.EMPTY).retimed(clock);
      if (known.state() == LaneState.ABSENT
          && !journal.sighting().hasConfig()
          && !stored.lanes().isEmpty()) {
        return known;
      }
      boolean hasGap =
          gapEnd.isPresent()
              && known.state() != LaneState.ABSENT
              && !hasStayedPrimary(member, journal, stored)
              && !(wasWatched(journal, stored) && seen.beginsAs(known.state()));
      return (hasGap ? known.with(stored.until(), LaneState.UNKNOWN) : known)
          .with(unwritten(seen, known, stored.until()))
          .with(gapEnd.orElse(stored.until()), journal.sighting().state(member));
    });
    return lanes;
  }

  /**
   * The changes after the last write. An absence also counts if it began shortly before, because a
   * silent member is noticed late.
   */
  private static List<Lane.Change> unwritten(Lane seen, Lane known, Instant written) {
    return seen.since(written).changes().stream()
        .filter(it ->
            it.at().isAfter(written)
                || (it.state() == LaneState.AWAY
                    && it.at().isAfter(written.minus(News.NOTICE))
                    && known.changes().stream().allMatch(old -> old.at().isBefore(it.at()))))
        .toList();
  }

  /** Whether another sidecar has run since the last write, and so would have recorded a change. */
  private static boolean wasWatched(Journal journal, History stored) {
    return !stored.recorder().pod().isEmpty()
        && journal.sighting().watchedSince().filter(stored.until().plus(SKEW)::isAfter).isPresent();
  }

  /** A mongod that is primary in the same term as before has been so all the time. */
  private static boolean hasStayedPrimary(String member, Journal journal, History stored) {
    History.Recorder self = journal.sighting().self();
    return stored.lane(member).state() == LaneState.PRIMARY
        && journal.sighting().state(member) == LaneState.PRIMARY
        && self.term() == stored.recorder().term()
        && self.replicaSetId().equals(stored.recorder().replicaSetId());
  }
}
