package io.setkeeper.repository.report;

import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.EarlierSet;
import io.setkeeper.mongodb.backup.Window;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.bson.types.ObjectId;

/**
 * The last two replica sets of a StatefulSet, between which {@code latest} must choose. Pure.
 *
 * <p>A StatefulSet that was lost and created again has an empty set, which soon has the newest
 * backups. The user who asks for the latest second then wants the end of the earlier set. So the
 * newest set counts only when it has run for a week, and even then the user is told.
 *
 * @param newest its id is empty if it is the present set of a report
 * @param began the second at which the newest set began, as far as that is known
 */
public record ReplicaSetLineage(EarlierSet earlier, EarlierSet newest, long began) {
  /** The beginning of {@link #problem}. */
  public static final String UNCLEAR = "'latest' could mean two replica sets: ";

  private static final Duration YOUNG = Duration.ofDays(7);

  /** The last two of these sets; empty if there are fewer. */
  public static Optional<ReplicaSetLineage> of(List<EarlierSet> sets) {
    List<EarlierSet> byEnd =
        sets.stream().sorted(Comparator.comparingLong(it -> it.seconds().to())).toList();
    return byEnd.size() < 2
        ? Optional.empty()
        : Optional.of(
            new ReplicaSetLineage(
                byEnd.get(byEnd.size() - 2), byEnd.getLast(), began(byEnd.getLast())));
  }

  /** The same for a report, whose windows are those of all sets. */
  public static Optional<ReplicaSetLineage> of(BackupReport report) {
    long end = report.earlier().stream().mapToLong(it -> it.seconds().to()).max().orElse(0);
    List<Window> own = report.windows().stream().filter(it -> it.to() > end).toList();
    if (own.isEmpty()) {
      return of(report.earlier());
    }
    Window seconds = new Window(Math.max(own.getFirst().from(), end + 1), own.getLast().to());
    List<EarlierSet> all = new ArrayList<>(report.earlier());
    all.add(new EarlierSet("", seconds));
    // Once its first backups have expired, only the end of the earlier set limits its age.
    boolean mayBeOlder = report.hasWholePeriod(report.at());
    return of(all).map(it -> mayBeOlder ? new ReplicaSetLineage(it.earlier, it.newest, end) : it);
  }

  /** The first backups may have expired. An id has the time at which the set was initiated. */
  private static long began(EarlierSet set) {
    long first = set.seconds().from();
    return ObjectId.isValid(set.id())
        ? Math.min(first, Integer.toUnsignedLong(new ObjectId(set.id()).getTimestamp()))
        : first;
  }

  /** Whether {@code latest} must be refused. */
  public boolean isYoung(Instant now) {
    return Instant.ofEpochSecond(began).plus(YOUNG).isAfter(now);
  }

  /** Why it is refused, in one sentence. */
  public String problem(ReportText text) {
    return UNCLEAR
        + "the backups of %s began only %s, so it may lack the data of the earlier one, %s"
            .formatted(
                newestName(),
                text.words(Instant.ofEpochSecond(newest.seconds().from())),
                earlier.id());
  }

  /**
   * What to type instead.
   *
   * @param isToRead whether the command is {@code at}
   */
  public String choice(ReportText text, boolean isToRead) {
    return ("Specify the end of the earlier one: %s; or of the new one: %s. To see all: setkeeper"
            + " backups")
        .formatted(end(earlier, text, isToRead), end(newest, text, isToRead));
  }

  /** Which set is restored, if it is not refused. */
  public String note(ReportText text, boolean isToRead) {
    return "'latest' is the end of %s. For the end of the earlier one, %s: %s"
        .formatted(newestName(), earlier.id(), end(earlier, text, isToRead));
  }

  private String newestName() {
    return newest.id().isEmpty() ? "the current replica set" : "the replica set " + newest.id();
  }

  private static String end(EarlierSet set, ReportText text, boolean isToRead) {
    return "%s '%s'"
        .formatted(isToRead ? "at" : "--to", text.words(Instant.ofEpochSecond(set.seconds().to())));
  }
}
