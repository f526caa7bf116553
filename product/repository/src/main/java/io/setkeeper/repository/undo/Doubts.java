package io.setkeeper.repository.undo;

import io.setkeeper.core.state.Plural;
import io.setkeeper.repository.log.EventId;
import io.setkeeper.repository.log.OplogEvent.Delivery;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The signs that an event has writes of the application, or lacks some of the accident. It gets the
 * writes once the {@link Attribution} has counted them. Pure.
 */
final class Doubts {
  private static final int TICK_MILLIS = 250;

  /** The ticks between two writes of a command that finds its documents quickly. */
  private static final int LONGEST_PAUSE = 2;

  private final EventId.Burst burst;
  private final Attribution attribution;
  private final NavigableMap<Long, Long> writesByTick = new TreeMap<>();
  private long similar;
  private long following;
  private long leftOver;

  Doubts(EventId event, Attribution attribution) {
    this.burst = event.burst().orElseThrow();
    this.attribution = attribution;
  }

  void addAccident(DocumentWrite write) {
    writesByTick.merge(write.millis() / TICK_MILLIS, 1L, Long::sum);
  }

  /** Notes a write to a document that the event has not changed. */
  void addOther(DocumentWrite write) {
    if (attribution.isLeftOver(write)) {
      leftOver++;
    } else if (attribution.resemblesAccident(write)) {
      boolean follows =
          write.at().compareTo(burst.last()) > 0 && attribution.isWithin(write, Attribution.NEXT);
      following += follows ? 1 : 0;
      similar += follows ? 0 : 1;
    }
  }

  List<String> sentences() {
    List<String> doubts = new ArrayList<>(attribution.doubt().stream().toList());
    if (burst.delivery() == Delivery.PLAIN) {
      pause().ifPresent(doubts::add);
    }
    if (similar > 0) {
      doubts.add(
          "The collection got %s of the same kind within two minutes of the event"
              .formatted(Plural.of(similar, "other write")));
    }
    if (following > 0) {
      doubts.add(
          "%s of the same kind directly followed the event, and will stay. If the accident was still running, run backup log again"
              .formatted(Plural.of(following, "write")));
    }
    if (leftOver > 0) {
      doubts.add(
          "%s of the same sessions came in batches of fewer than %d, and will stay. To include such batches, run backup log with --min-documents 1"
              .formatted(Plural.of(leftOver, "write"), burst.minimum()));
    }
    return doubts;
  }

  private Optional<String> pause() {
    long all = writesByTick.values().stream().mapToLong(it -> it).sum();
    long before = 0;
    long previous = 0;
    for (Map.Entry<Long, Long> writes : writesByTick.entrySet()) {
      long tick = writes.getKey();
      if (before > 0 && tick - previous > LONGEST_PAUSE) {
        return Optional.of(
            "The writes paused after the first %d of %d, at %s, so they may be those of several commands"
                .formatted(before, all, Instant.ofEpochSecond(previous * TICK_MILLIS / 1000)));
      }
      before += writes.getValue();
      previous = tick;
    }
    return Optional.empty();
  }
}
