package io.setkeeper.repository.log;

import io.setkeeper.repository.log.OplogEvent.Delivery;
import io.setkeeper.repository.log.OplogEvent.EventType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.bson.BsonTimestamp;

/**
 * The counter of deletes, updates and wanted inserts, which passes them to a {@link BurstDetector}
 * for each collection and kind of write.
 *
 * <p>Drivers send writes of single documents as retryable writes, whose entries have a {@code
 * txnNumber}. {@code deleteMany} and {@code updateMany} can't be retried, and have none. The two
 * are counted apart, so such a command stands out exactly, however busy the collection is.
 *
 * <p>A transaction counts when it commits, and begins at its first entry. On a shard, that precedes
 * the coordinator's decision, so a restore to before it aborts the transaction on all shards.
 */
final class WriteCounter {
  /** The limit of the open transactions. One that a failover interrupts has no last entry. */
  private static final int MOST_OPEN = 10_000;

  private static final int SAMPLED = 100;
  private static final int UNCOMPRESSED_BUCKET = 1;

  /** The generated methods of a record are slow without the optimizing compiler, which is off. */
  private record Writes(String namespace, char operation) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Writes it
          && operation == it.operation
          && namespace.equals(it.namespace);
    }

    @Override
    public int hashCode() {
      return namespace.hashCode() + operation;
    }
  }

  private record Transaction(BsonTimestamp first, Map<Writes, Tally> tallies) {}

  /** A transaction's writes of one kind, and the fields that its first ones have changed. */
  private static final class Tally {
    long count;
    final List<String> fields = new ArrayList<>();
  }

  private final Map<Writes, BurstDetector> bulk = new HashMap<>();
  private final Map<Writes, BurstDetector> batches = new HashMap<>();
  private final Map<Writes, BurstDetector> single = new HashMap<>();

  /** By the timestamp of their last entry so far. */
  private final NavigableMap<BsonTimestamp, Transaction> open = new TreeMap<>();

  private final CappedDeletes capped = new CappedDeletes();
  private final GridFsDeletes gridFs = new GridFsDeletes();

  /** Whether mongod inserts uncompressed buckets, as versions before 8.0 do. */
  private boolean compressesLater;

  /** The time series whose deletes so far were compressions, should mongod turn out to do those. */
  private final Set<String> perhapsCompressed = new HashSet<>();

  private final long minimum;
  private final Consumer<OplogEvent> out;

  WriteCounter(long minimum, Consumer<OplogEvent> out) {
    this.minimum = minimum;
    this.out = out;
  }

  /** Notes whether a collection is capped. */
  void capped(String namespace, boolean isCapped) {
    capped.mark(namespace, isCapped);
  }

  /** Notes an insert, which can explain other writes. */
  void insert(RawEntry operation, RawEntry entry, long now) {
    capped.insert(operation, entry, now);
    if (operation.isInBuckets()) {
      compressesLater = operation.bucketVersion() == UNCOMPRESSED_BUCKET;
      if (compressesLater) {
        perhapsCompressed.forEach(it -> bulk.remove(new Writes(it, 'd')));
      }
      perhapsCompressed.clear();
    }
  }

  /** Counts a write that has its own entry. */
  void write(RawEntry entry, String namespace, long now) {
    BsonTimestamp at = entry.timestamp();
    Writes writes = classify(entry, entry, namespace, now);
    detector(writes, entry.hasTxnNumber() ? Delivery.SINGLE : Delivery.PLAIN, now)
        .add(start(writes, at, now), at, now, 1, entry::changedFields);
  }

  /** Counts one that is part of an {@code applyOps} entry, for which {@link #end} follows. */
  void writeWithin(RawEntry operation, RawEntry entry, String namespace, long now) {
    Tally tally =
        open.computeIfAbsent(entry.timestamp(), at -> new Transaction(at, new HashMap<>()))
            .tallies()
            .computeIfAbsent(classify(operation, entry, namespace, now), _ -> new Tally());
    if (tally.count++ < SAMPLED) {
      tally.fields.addAll(operation.changedFields());
    }
  }

  /**
   * A delete that spares a part of a bucket replaces the bucket, whereas an insert logs a
   * difference. Before 8.0, an insert also replaces a full bucket with its compressed form, and
   * then inserts an uncompressed one. A delete in those versions leaves an uncompressed bucket.
   */
  private Writes classify(RawEntry operation, RawEntry entry, String namespace, long now) {
    if (operation.operation() == 'i') {
      return new Writes(namespace, 'i');
    }
    if (operation.operation() == 'd') {
      capped.delete(namespace, now);
      perhapsCompressed.remove(namespace);
      return new Writes(namespace, 'd');
    }
    int version = !entry.hasTxnNumber() && operation.isInBuckets() ? operation.bucketVersion() : 0;
    if (version == UNCOMPRESSED_BUCKET) {
      perhapsCompressed.remove(namespace);
    } else if (version == 0 || compressesLater) {
      return new Writes(namespace, 'u');
    } else if (!bulk.containsKey(new Writes(namespace, 'd'))) {
      perhapsCompressed.add(namespace);
    }
    return new Writes(namespace, 'd');
  }

  private BsonTimestamp start(Writes writes, BsonTimestamp first, long now) {
    return writes.operation() == 'd' ? gridFs.delete(writes.namespace(), first, now) : first;
  }

  private void report(OplogEvent burst) {
    out.accept(
        burst.type() == EventType.DELETE
            ? capped.classify(gridFs.classify(burst), minimum)
            : burst);
  }

  /** Continues the transaction that an entry belongs to. */
  void begin(RawEntry entry) {
    Transaction earlier = open.isEmpty() ? null : open.remove(entry.previous());
    if (earlier != null) {
      open.put(entry.timestamp(), earlier);
    }
    if (open.size() > MOST_OPEN) {
      open.pollFirstEntry();
    }
  }

  /** Commits or aborts that transaction or batch, unless further entries follow. */
  void end(RawEntry entry, long now) {
    if (open.isEmpty() || entry.has("partialTxn") || entry.has("prepare")) {
      return;
    }
    Transaction ended = open.remove(entry.timestamp());
    if (ended != null && !entry.has("abortTransaction")) {
      ended
          .tallies()
          .forEach((writes, tally) ->
              detector(writes, delivery(entry, tally.count), now)
                  .add(
                      start(writes, ended.first(), now),
                      entry.timestamp(),
                      now,
                      tally.count,
                      () -> tally.fields));
    }
  }

  private Delivery delivery(RawEntry last, long documents) {
    if (!last.hasTxnNumber()) {
      return Delivery.PLAIN;
    }
    return documents >= minimum ? Delivery.BATCH : Delivery.SINGLE;
  }

  void tick(long now) {
    for (Map<Writes, BurstDetector> detectors : List.of(bulk, batches, single)) {
      detectors.values().forEach(it -> it.tick(now));
      detectors.values().removeIf(it -> it.isIdle(now));
    }
  }

  /** Ends the bursts of a collection that no longer exists. Its successor has other documents. */
  void finish(String namespace) {
    for (char operation : List.of('d', 'u', 'i')) {
      Writes writes = new Writes(namespace, operation);
      Optional.ofNullable(bulk.get(writes)).ifPresent(BurstDetector::finish);
      Optional.ofNullable(batches.get(writes)).ifPresent(BurstDetector::finish);
    }
  }

  void finish() {
    bulk.values().forEach(BurstDetector::finish);
    batches.values().forEach(BurstDetector::finish);
    single.values().forEach(BurstDetector::finish);
  }

  private BurstDetector detector(Writes writes, Delivery delivery, long now) {
    Map<Writes, BurstDetector> detectors =
        switch (delivery) {
          case PLAIN -> bulk;
          case BATCH -> batches;
          case SINGLE -> single;
        };
    BurstDetector detector = detectors.get(writes);
    if (detector == null) {
      boolean hasBuckets = Namespaces.hasBuckets(writes.namespace());
      EventType type =
          switch (writes.operation()) {
            case 'i' -> EventType.INSERT;
            case 'u' -> EventType.UPDATE;
            default -> hasBuckets ? EventType.DELETE_BUCKETS : EventType.DELETE;
          };
      // An insert into a time series is an update of a bucket.
      boolean isIgnored =
          Namespaces.isInternal(writes.namespace())
              || (hasBuckets && type != EventType.DELETE_BUCKETS);
      detector =
          new BurstDetector(
              type,
              Namespaces.visible(writes.namespace()),
              delivery,
              hasBuckets ? 1 : minimum,
              isIgnored ? _ -> {} : this::report);
      detector.tick(now);
      detectors.put(writes, detector);
    }
    return detector;
  }
}
