package io.setkeeper.repository.undo;

import io.setkeeper.core.state.Plural;
import io.setkeeper.repository.log.EventId;
import io.setkeeper.repository.log.OplogEvent.Delivery;
import io.setkeeper.repository.log.OplogEvent.EventType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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
  private final EventId event;
  private final EventId.Burst burst;

  /** The newest transaction or command of each session. */
  private final Map<String, Batch> newest = new HashMap<>();

  /** Those with at least the event's minimum of documents. */
  private final Map<String, Batch> large = new HashMap<>();

  private long ungrouped;
  private long inLargeCommands;

  private static final class Batch {
    final long number;
    boolean isGrouped;
    long documents;
    long duringEvent;

    Batch(long number) {
      this.number = number;
    }
  }

  Attribution(EventId event) {
    this.event = event;
    this.burst = event.burst().orElseThrow();
  }

  void count(Write write) {
    Write.Sender sender = write.sender();
    if (!isNear(write) || sender.isPlain()) {
      return;
    }
    Batch batch = large.get(sender.batch());
    if (batch == null) {
      batch = newest.get(sender.session());
    }
    if (batch == null || batch.number != sender.number()) {
      batch = new Batch(sender.number());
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
    for (Batch batch : large.values()) {
      if (batch.isGrouped) {
        ungrouped -= batch.duringEvent;
      } else {
        inLargeCommands += batch.duringEvent;
      }
    }
  }

  boolean isAccident(Write write) {
    if (!resemblesAccident(write)) {
      return false;
    }
    Batch batch = large.get(write.sender().batch());
    return batch == null ? isDuringEvent(write) : batch.duringEvent > 0 && followsOldVersion(write);
  }

  /** Whether the old documents lack it. Inserts need none, and may precede their event's start. */
  boolean followsOldVersion(Write write) {
    return event.type() == EventType.INSERT || write.at().compareTo(event.first()) >= 0;
  }

  /** Whether it would belong to the event, if it had been made during it. */
  boolean resemblesAccident(Write write) {
    if (!isNear(write) || write.sender().isPlain()) {
      return isNear(write) && burst.delivery() == Delivery.PLAIN;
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
   * Why writes of the application may be among the event's, or some of the event's may be missing.
   *
   * @param similar the writes to other documents that resemble the event's
   */
  List<String> doubts(long similar) {
    List<String> doubts = new ArrayList<>();
    boolean isSingle = burst.delivery() == Delivery.SINGLE;
    long batches =
        large.values().stream()
            .filter(it -> it.duringEvent > 0 && it.isGrouped != isSingle)
            .count();
    if (isSingle && !isMostlyLarge()) {
      doubts.add("The writes were sent one by one, as those of an application are");
    } else if (burst.delivery() != Delivery.PLAIN && batches > 1) {
      doubts.add(
          "The writes came in %d batches, which may have different causes".formatted(batches));
    }
    if (isSingle && isMostlyLarge() && ungrouped > inLargeCommands) {
      doubts.add(
          "%s of that time came in batches of fewer than %d, and will stay. To include them, write single1 in the event's name"
              .formatted(Plural.of(ungrouped - inLargeCommands, "write"), burst.minimum()));
    }
    if (similar > 0) {
      doubts.add(
          "The collection got %s of the same kind within two minutes of the event"
              .formatted(Plural.of(similar, "other write")));
    }
    return doubts;
  }

  private boolean isNear(Write write) {
    return write.collection().equals(event.collection().collection()) && isAround(write);
  }

  /** Whether it has the event's type, and about its time. */
  boolean isAround(Write write) {
    return write.type() == event.type()
        && write.at().compareTo(WriteReader.shifted(event.first(), -WriteReader.LEAD)) >= 0
        && write.at().compareTo(WriteReader.shifted(burst.last(), WriteReader.LEAD)) <= 0;
  }

  private boolean isDuringEvent(Write write) {
    return write.at().compareTo(event.first()) >= 0 && write.at().compareTo(burst.last()) <= 0;
  }
}
