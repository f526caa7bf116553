package io.setkeeper.status.backup.log;

import io.setkeeper.repository.log.LogReceiver;
import io.setkeeper.repository.log.OplogEvent;
import io.setkeeper.repository.log.Restorable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * What the search of one StatefulSet's oplog has covered, and to which times it can be restored.
 */
final class Coverage implements LogReceiver {
  /** A time that was searched without a gap. */
  record Period(String statefulSet, Instant from, Instant to) {}

  private final String statefulSet;
  private final Consumer<OplogEvent> events;
  private final List<Restorable> restorable = new ArrayList<>();
  private final List<Period> periods = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();

  Coverage(String statefulSet, Consumer<OplogEvent> events) {
    this.statefulSet = statefulSet;
    this.events = events;
  }

  @Override
  public void restorable(Restorable period) {
    restorable.add(period);
  }

  @Override
  public void event(OplogEvent event) {
    events.accept(event);
  }

  @Override
  public void searched(Instant from, Instant to) {
    periods.add(new Period(statefulSet, from, to));
  }

  @Override
  public void unreadable(String why) {
    errors.add(statefulSet + ": " + why);
  }

  /** Whether a base backup precedes an event, without a gap in the archive between them. */
  boolean canRestoreBefore(OplogEvent event) {
    return restorable.stream().anyMatch(it -> it.covers(event));
  }

  String statefulSet() {
    return statefulSet;
  }

  List<Period> periodsSince(Instant since) {
    return periods.stream()
        .filter(it -> !it.to().isBefore(since))
        .map(it -> it.from().isBefore(since) ? new Period(statefulSet, since, it.to()) : it)
        .sorted(Comparator.comparing(Period::from))
        .toList();
  }

  /** After the search, whether the repository had no oplog, of any time. */
  boolean hasNoArchive() {
    return restorable.isEmpty() && periods.isEmpty() && errors.isEmpty();
  }

  List<String> errors() {
    return hasNoArchive()
        ? List.of(
            statefulSet
                + ": The repository has no oplog to search. Archiving begins with the first base backup, which needs a secondary. To see what prevents it, run setkeeper status")
        : errors;
  }
}
