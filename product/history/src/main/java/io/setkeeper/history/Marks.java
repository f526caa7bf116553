package io.setkeeper.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The rules by which marks enter a list: none twice, and a series as one mark with a count. */
final class Marks {
  /** Two sidecars see the same thing within this time. */
  private static final Duration TOGETHER = Duration.ofSeconds(10);

  /** The longest pause in a series. Kubernetes restarts a failing container every five minutes. */
  private static final Duration PAUSE = Duration.ofMinutes(15);

  /** This many marks of a series have their own times. */
  private static final int SINGLE = 3;

  private Marks() {}

  /** Both lists as one, the oldest first. */
  static List<Mark> merged(List<Mark> known, List<Mark> further) {
    List<Mark> all = new ArrayList<>(known);
    further.forEach(mark -> add(all, mark));
    all.sort(Comparator.comparing(Mark::at));
    return List.copyOf(all);
  }

  /**
   * The further marks, without each end of a delay of the backups that has no beginning. A sidecar
   * whose pod takes the backups over does not know whether they were delayed.
   */
  static List<Mark> withoutNeedlessEnds(List<Mark> known, List<Mark> further) {
    List<Mark> kept = new ArrayList<>();
    for (Mark mark : further) {
      if (!mark.what().equals(Mark.BACKUPS_RESUMED)
          || isDelayed(Stream.concat(known.stream(), kept.stream()))) {
        kept.add(mark);
      }
    }
    return List.copyOf(kept);
  }

  private static boolean isDelayed(Stream<Mark> marks) {
    return marks
        .filter(it -> List.of(Mark.BACKUP_DELAYED, Mark.BACKUPS_RESUMED).contains(it.what()))
        .reduce((one, next) -> next.last().isBefore(one.last()) ? one : next)
        .filter(Mark::warning)
        .isPresent();
  }

  private static void add(List<Mark> all, Mark mark) {
    if (all.stream().anyMatch(known -> has(known, mark))) {
      return;
    }
    // Each base backup and each restore test is a point on the bar of the backups.
    boolean isBackup = mark.isBaseBackup() || (!mark.warning() && mark.kind() == Mark.Kind.PROOF);
    List<Mark> series = isBackup ? List.of() : seriesBefore(all, mark);
    if (series.stream().mapToInt(Mark::count).sum() > SINGLE) {
      all.set(all.indexOf(series.getFirst()), series.getFirst().plus(mark));
    } else {
      all.add(mark);
    }
  }

  private static boolean has(Mark known, Mark mark) {
    if (!mark.ids().isEmpty()) {
      return known.kind() == mark.kind() && known.ids().contains(mark.ids().getLast());
    }
    return mark.at().isAfter(known.at().minus(TOGETHER))
        && mark.last().isBefore(known.last().plus(TOGETHER))
        && known.isLike(mark);
  }

  /** The marks that this one repeats, the newest first. */
  private static List<Mark> seriesBefore(List<Mark> all, Mark mark) {
    List<Mark> series = new ArrayList<>();
    Instant next = mark.at();
    for (Mark known : all.reversed()) {
      if (known.last().plus(PAUSE).isAfter(next)
          && !known.at().isAfter(mark.last())
          && known.isLike(mark)) {
        series.add(known);
        next = known.at();
      }
    }
    return series;
  }
}
