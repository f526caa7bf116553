package io.setkeeper.repository.history;

import io.setkeeper.mongodb.backup.Window;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The descriptions of one replica set, the oldest first. Pure.
 *
 * <p>A second is restored with the description of that second, and not with the last one. The last
 * change of a StatefulSet may be the accident.
 */
public record Descriptions(List<Description> all) {
  /** A StatefulSet that a program changes every minute must not fill the repository. */
  static final int MOST = 100;

  public Descriptions {
    all =
        all.stream()
            .sorted(
                Comparator.comparingLong(Description::since).thenComparingLong(Description::saved))
            .toList();
  }

  /** These descriptions and one more. */
  public Descriptions plus(Description one) {
    return new Descriptions(Stream.concat(all.stream(), Stream.of(one)).toList());
  }

  /** The newest description. */
  public Optional<Description> last() {
    return all.reversed().stream().findFirst();
  }

  /** The description for a second. A second before the first description gets that one. */
  public Optional<Description> at(long second) {
    long from = all.isEmpty() ? second : Math.max(second, all.getFirst().since());
    return all.reversed().stream().filter(it -> it.since() <= from).findFirst();
  }

  /**
   * The {@code since} with which a description must be saved now; empty if the repository has it.
   * One that has not changed is saved again after each base backup, so each base backup has a
   * recent one.
   *
   * @param copied the second of the newest base backup
   */
  public Optional<Long> due(String digest, long copied, long now) {
    Optional<Description> same = last().filter(it -> it.digest().equals(digest));
    if (same.isEmpty()) {
      // The clock of another pod may be ahead of this one.
      return Optional.of(Math.max(now, last().map(it -> it.since() + 1).orElse(now)));
    }
    return same.filter(it -> it.saved() < Math.min(copied, now)).map(Description::since);
  }

  /**
   * The names of those that can be deleted: all but the newest one and those for a second that can
   * be restored.
   */
  public List<String> dispensable(List<Window> windows) {
    Set<Description> needed = new HashSet<>(last().stream().toList());
    for (Window window : windows) {
      at(window.from()).ifPresent(needed::add);
      all.stream()
          .filter(it -> window.has(it.since()))
          .forEach(it -> at(it.since()).ifPresent(needed::add));
    }
    Set<Description> kept = new HashSet<>();
    all.reversed().stream().filter(needed::contains).limit(MOST).forEach(kept::add);
    // Later changes must not displace the description of a weekly or monthly base backup.
    windows.reversed().stream().skip(1).forEach(older -> at(older.from()).ifPresent(kept::add));
    return all.stream().filter(it -> !kept.contains(it)).map(Description::id).toList();
  }
}
