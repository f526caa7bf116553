package io.setkeeper.repository.isolated;

import io.setkeeper.core.backup.Retention;
import io.setkeeper.repository.history.CopyPlan;
import io.setkeeper.repository.history.StoredSet;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an isolated repository must receive from its source, and what it may delete. It is a {@link
 * CopyPlan}, which believes the snapshots' dates, with a limit on what it copies, and with the veto
 * of a {@link ReceiptExpiry} on what it deletes.
 */
public record PullPlan(
    CopyPlan.Side source, ReceivedBackups own, Retention kept, ZonedDateTime now) {
  /** The limit of a flood. A set that is pulled every ten minutes needs about 170. */
  public static final int MOST_A_DAY = 10_000;

  /**
   * The IDs to copy, the newest first. Topologies come before all, because a restore distrusts one
   * that arrived after a shard's backups.
   */
  public List<String> missing() {
    Set<String> topologies =
        source.sets().stream().flatMap(it -> it.topologies().stream()).collect(Collectors.toSet());
    return plan().missing().stream()
        .sorted(Comparator.comparing(id -> !topologies.contains(id)))
        .toList();
  }

  /** How many more snapshots may be copied now. */
  public long room() {
    long since = now.minusDays(1).toEpochSecond();
    return Math.max(
        0, MOST_A_DAY - own.receipts().values().stream().filter(it -> it > since).count());
  }

  /** The IDs to delete. */
  public List<String> expired() {
    List<String> ids = new ArrayList<>();
    CopyPlan plan = plan();
    for (StoredSet stored : own.side().sets()) {
      Set<String> released =
          new ReceiptExpiry(own, stored.of(), kept, now, plan.isSharded()).released();
      plan.expired(stored.of()).stream().filter(released::contains).forEach(ids::add);
    }
    return ids;
  }

  /** Only the source could say which replica set is the current one, so all are treated alike. */
  private CopyPlan plan() {
    boolean isSharded =
        Stream.concat(source.sets().stream(), own.side().sets().stream())
            .anyMatch(it -> !it.topologies().isEmpty());
    return new CopyPlan(source, own.side(), _ -> true, kept, now, isSharded);
  }
}
