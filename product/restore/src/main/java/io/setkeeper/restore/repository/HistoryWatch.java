package io.setkeeper.restore.repository;

import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.history.StoredSet;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The check whether another replica set still adds to the backups that a restored set would
 * continue. It may run in another Kubernetes cluster, so only the repository can tell.
 *
 * <p>A running set archives its oplog every minute, and even an idle one writes an entry every 10
 * seconds. So it runs if its archive grows, and counts as lost after {@link #SILENCE}, or at once
 * if its last segment says that it was shut down.
 */
public final class HistoryWatch {
  static final Duration SILENCE = Duration.ofMinutes(2);

  /** What is known of the other replica set. */
  public enum State {
    RUNNING,
    STOPPED,
    UNKNOWN
  }

  private final List<String> histories;
  private final Map<String, OplogSegment> ends;
  private final Instant silentAt;

  /**
   * Begins with a listing of the repository.
   *
   * @param histories the restored StatefulSets, as {@code namespace/name}
   */
  public HistoryWatch(List<String> histories, List<StoredSet> listing, Instant now) {
    this.histories = List.copyOf(histories);
    this.ends = ends(listing);
    long newest =
        ends.values().stream()
            .filter(it -> it.completeThrough() < it.to().seconds())
            .mapToLong(it -> it.to().seconds())
            .max()
            .orElse(0);
    // The clock of a mongod may be ahead of this machine's.
    this.silentAt = Instant.ofEpochSecond(Math.min(newest, now.getEpochSecond())).plus(SILENCE);
  }

  /** Compares a listing that began at this time with the first one. */
  public State see(List<StoredSet> listing, Instant began) {
    if (!ends(listing).equals(ends)) {
      return State.RUNNING;
    }
    return began.isAfter(silentAt) ? State.STOPPED : State.UNKNOWN;
  }

  private Map<String, OplogSegment> ends(List<StoredSet> listing) {
    Map<String, OplogSegment> found = new HashMap<>();
    for (StoredSet set : listing) {
      if (histories.contains(set.of())) {
        set.backups().segments().stream()
            .max(Comparator.comparingLong(OplogSegment::completeThrough))
            .ifPresent(end -> found.put(set.of(), end));
      }
    }
    return found;
  }
}
