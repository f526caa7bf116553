package io.setkeeper.repository.isolated;

import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.CopyPlan;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.history.StoredSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The listing of a repository, with the time at which a pull received each snapshot. That time is
 * the only fact about a snapshot that its source can't forge.
 *
 * @param receipts the second of the receipt, by snapshot ID. A snapshot has none in an ordinary
 *     repository, and if its pull was killed. It then counts as received in the future
 * @param state present if the repository is an isolated one
 */
public record ReceivedBackups(
    CopyPlan.Side side, Map<String, Long> receipts, Optional<PullState> state) {
  /** How far the clock of a mongod may be ahead of the pull's. A later date is refused. */
  public static final Duration CLOCK_SKEW = Duration.ofMinutes(15);

  /** The second in which a snapshot was received. */
  public long receipt(String id) {
    return receipts.getOrDefault(id, Long.MAX_VALUE);
  }

  /** What the repository had of a StatefulSet before a second. */
  public StoredSet before(long cutoff, String statefulSet) {
    return side.of(statefulSet).filter(id -> receipt(id) < cutoff);
  }

  /**
   * The earliest cutoff with which a target can be restored; empty if there is none. A restore that
   * uses it ignores all that arrived after the target became restorable, so no later snapshot can
   * take the place of an earlier one, whatever date it claims.
   */
  public Optional<Long> firstCutoff(String statefulSet, Limit target) {
    Backups all = side.of(statefulSet).backups();
    // Each one is tried, because a forged segment can also hide times that were restorable.
    return Stream.concat(
            all.copies().stream().filter(it -> target.includes(it.at())).map(it -> it.id()),
            all.segments().stream().filter(it -> target.includes(it.from())).map(it -> it.id()))
        .flatMap(id -> Stream.ofNullable(receipts.get(id)))
        .filter(receipt -> receipt + CLOCK_SKEW.toSeconds() >= target.second())
        .map(receipt -> receipt + 1)
        .distinct()
        .sorted()
        .filter(cutoff -> !before(cutoff, statefulSet).backups().plans(target).isEmpty())
        .findFirst();
  }

  /** The snapshots that have no receipt yet. */
  public List<String> unstamped() {
    return side.contents().keySet().stream().filter(id -> !receipts.containsKey(id)).toList();
  }
}
