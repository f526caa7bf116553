package io.setkeeper.repository.log;

import io.setkeeper.repository.log.OplogEvent.Origin;
import java.util.HashMap;
import java.util.Map;

/**
 * The deletes in capped collections. The oplog has the same entry for a document that an insert
 * displaced as for one that a client deleted.
 *
 * <p>An insert displaces at most as many documents as fit into its own size, and does so at once.
 * Further deletes are those of a client, or of a lowered limit. All still count for their burst, so
 * that it begins at its first delete.
 */
final class CappedDeletes {
  /** The size of {@code {_id: 1}}. */
  private static final int SMALLEST_DOCUMENT = 14;

  private static final long LONGEST_INSERT_MILLIS = 1_000;

  /** The state of one collection. */
  private static final class Tally {
    long insertEntry;
    long insertMillis;
    long displaceable;
    long unexplained;
  }

  private final Map<String, Tally> collections = new HashMap<>();

  /** Notes whether a collection is capped. */
  void mark(String namespace, boolean isCapped) {
    if (isCapped) {
      collections.putIfAbsent(namespace, new Tally());
    } else {
      collections.remove(namespace);
    }
  }

  void insert(RawEntry operation, RawEntry entry, long now) {
    Tally tally = collections.isEmpty() ? null : collections.get(operation.namespace());
    if (tally != null) {
      long at = entry.timestamp().getValue();
      long ofSameBatch = tally.insertEntry == at ? tally.displaceable : 0;
      tally.displaceable = ofSameBatch + Math.ceilDiv(operation.insertedBytes(), SMALLEST_DOCUMENT);
      tally.insertEntry = at;
      tally.insertMillis = now;
    }
  }

  void delete(String namespace, long now) {
    Tally tally = collections.get(namespace);
    if (tally == null) {
      return;
    }
    if (tally.displaceable > 0 && now - tally.insertMillis <= LONGEST_INSERT_MILLIS) {
      tally.displaceable--;
    } else {
      tally.unexplained++;
    }
  }

  /** A burst of deletes is routine if inserts explain most of it, and the rest is no burst. */
  OplogEvent classify(OplogEvent burst, long minimum) {
    Tally tally = collections.get(burst.namespace());
    if (tally == null) {
      return burst;
    }
    boolean isRoutine =
        burst.origin() == Origin.CLIENT
            && tally.unexplained < minimum
            && 2 * tally.unexplained < burst.count();
    tally.unexplained = Math.max(0, tally.unexplained - burst.count());
    return burst.withDetail(OplogEvent.CAPPED).by(isRoutine ? Origin.ROUTINE : burst.origin());
  }
}
