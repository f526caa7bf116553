package io.setkeeper.repository.undo;

import io.setkeeper.repository.log.EventId;
import io.setkeeper.repository.log.OplogEvent.Delivery;
import io.setkeeper.repository.log.OplogEvent.EventType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The decision which writes belong to an event. The oplog does not say which command made an entry,
 * so these are the writes with the event's type, collection, time and {@link Delivery}. Pure.
 *
 * <p>A batch belongs to it with all its writes, also on shards that got only a few. If most of an
 * event's single writes came in large commands, such as {@code bulkWrite}, only those belong to it.
 *
 * <p>It must {@link #count} all writes, shard by shard, before it can decide.
 */
final class Attribution {
  /** The seconds within which a write may continue the event. */
  static final int NEXT = 6;

  private final EventId event;
  private final EventId.Burst burst;

  /** The newest transaction or command of each session. */
  private final Map<String, Batch> newest = new HashMap<>();

  /** Those with at least the event's minimum of documents. */
  private final Map<String, Batch> large = new HashMap<>();

  /** Those that have sent the event's large batches. */
  private final Set<String> sessions = new HashSet<>();

  private long ungrouped;
  private long inLargeCommands;

  private static final class Batch {
    final String session;
    final long number;
    boolean isGrouped;
    long documents;
    long duringEvent;

    Batch(String session, long number) {
      this.session = session;
      this.number = number;
    }
  }

  Attribution(EventId event) {
    this.event = event;
    this.burst = event.burst().orElseThrow();
  }

  void count(DocumentWrite write) {
    DocumentWrite.Sender sender = write.sender();
    if (!isNear(write) || sender.isPlain()) {
      return;
    }
    Batch batch = large.get(sender.batch());
    if (batch == null) {
      batch = newest.get(sender.session());
    }
    if (batch == null || batch.number != sender.number()) {
      batch = new Batch(sender.session(), sender.number());
      newest.put(sender.session(), batch);
    }
    batch.isGrouped |= sender.isGrouped();
    batch.duringEvent += isDuringEvent(write) ? 1 : 0;
    ungrouped += isDuringEvent(write) ? 1 : 0;
    if (++batch.documents >= burst.minimum()) {
      large.put(sender.batch(), batch);
    }
  }

  /** Ends the counting. */
  void finish() {
    own().forEach(it -> sessions.add(it.session));
    for (Batch batch : large.values()) {
      if (batch.isGrouped) {
        ungrouped -= batch.duringEvent;
      } else {
        inLargeCommands += batch.duringEvent;
      }
    }
  }

  boolean isAccident(DocumentWrite write) {
    if (!resemblesAccident(write)) {
      return false;
    }
    Batch batch = large.get(write.sender().batch());
    return batch == null ? isDuringEvent(write) : batch.duringEvent > 0 && followsOldVersion(write);
  }

  /** Whether the old documents lack it. Inserts need none, and may precede their event's start. */
  boolean followsOldVersion(DocumentWrite write) {
    return event.type() == EventType.INSERT || write.at().compareTo(event.first()) >= 0;
  }

  /** Whether it would belong to the event, if it had been made during it. */
  boolean resemblesAccident(DocumentWrite write) {
    if (!isNear(write)) {
      return false;
    }
    if (write.sender().isPlain()) {
      return burst.delivery() == Delivery.PLAIN;
    }
    Batch batch = large.get(write.sender().batch());
    return switch (burst.delivery()) {
      case PLAIN -> false;
      case BATCH -> batch != null && batch.isGrouped;
      case SINGLE -> batch == null ? !isMostlyLarge() : !batch.isGrouped;
    };
  }

  private boolean isMostlyLarge() {
    return 2 * inLargeCommands > ungrouped;
  }

  /**
   * Whether a session of the event's batches has sent it at that time, in a batch that is too
   * small.
   */
  boolean isLeftOver(DocumentWrite write) {
    DocumentWrite.Sender sender = write.sender();
    return isNear(write)
        && isWithin(write, NEXT)
        && sessions.contains(sender.session())
        && !large.containsKey(sender.batch())
        && !isAccident(write);
  }

  /** Whether it was made at most some seconds before or after the event. */
  boolean isWithin(DocumentWrite write, int seconds) {
    return write.at().compareTo(WriteReader.shifted(event.first(), -seconds)) >= 0
        && write.at().compareTo(WriteReader.shifted(burst.last(), seconds)) <= 0;
  }

  /** Why the way in which the event's writes were sent does not set them apart. */
  Optional<String> doubt() {
    boolean isSingle = burst.delivery() == Delivery.SINGLE;
    if (isSingle && !isMostlyLarge()) {
      return Optional.of("The writes were sent one by one, as those of an application are");
    }
    long batches = own().count();
    return Optional.of(
            "The writes came in %d batches, which may have different causes".formatted(batches))
        .filter(_ -> batches > 1);
  }

  private Stream<Batch> own() {
    return large.values().stream()
        .filter(it ->
            it.duringEvent > 0
                && burst.delivery() == (it.isGrouped ? Delivery.BATCH : Delivery.SINGLE));
  }

  private boolean isNear(DocumentWrite write) {
    return write.collection().equals(event.collection().collection()) && isAround(write);
  }

  /** Whether it has the event's type, and about its time. */
  boolean isAround(DocumentWrite write) {
    return write.type() == event.type() && isWithin(write, WriteReader.LEAD);
  }

  private boolean isDuringEvent(DocumentWrite write) {
    return write.at().compareTo(event.first()) >= 0 && write.at().compareTo(burst.last()) <= 0;
  }
}
