package io.setkeeper.repository.report;

import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.BaseBackupProgress;
import io.setkeeper.mongodb.backup.EarlierSet;
import io.setkeeper.mongodb.backup.Integrity;
import io.setkeeper.mongodb.backup.RecoveryTime;
import io.setkeeper.mongodb.backup.SecondReport;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.system.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sentences about a replica set's backups. Pure.
 *
 * @param now the time from which "today" and an old archive are judged
 */
public record ReportText(Instant now, ZoneId zone) {
  /** The archive is saved every minute. After this time without news, it has stopped. */
  public static final Duration SILENCE = Duration.ofMinutes(5);

  private static final int MOST_EARLIER = 3;

  /** Each daily, weekly and monthly base backup is a window of its own. */
  private static final int MOST_WINDOWS = 4;

  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMMM uuuu", Locale.ENGLISH);
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

  /**
   * What can be restored, and what the last restore test said.
   *
   * @param set the replica set's name
   */
  public String of(String set, BackupReport report) {
    if (report.isNone()) {
      return "The backup status of %s has not been reported yet.".formatted(set);
    }
    if (report.window().isEmpty()) {
      String why =
          report.trouble().isEmpty()
              ? (report.loss().isPresent() ? "a new" : "the first")
                  + " base backup has not finished"
              : report.trouble();
      return "%s can't be restored yet: %s.%s%s"
          .formatted(set, why, withoutSnapshot(report), inProgress(report));
    }
    if (isUnconfirmed(report, now)) {
      return unconfirmed(set, report);
    }
    return "%s can be restored to any point in time %s.%s%s%s%s"
        .formatted(
            set,
            seconds(report.window().get()),
            restoreTest(report),
            gap(report),
            trouble(report),
            earlier(report.earlier()));
  }

  /** Whether the backups have not been seen in the repository recently, or may lack data. */
  public static boolean isUnconfirmed(BackupReport report, Instant now) {
    return report.window().isPresent()
        && (report.seen().filter(it -> it.plus(SILENCE).isBefore(now)).isPresent()
            || report.loss().filter(it -> !it.isTraced()).isPresent());
  }

  /** What is said in place of the restorable times then. */
  public String unconfirmed(String name, BackupReport report) {
    return "It is unknown whether %s can be restored. Its backups were last seen%s, and covered the time %s.%s"
        .formatted(
            name,
            report.seen().map(it -> " " + words(it)).orElse(" before the loss"),
            words(report.window().orElseThrow()),
            trouble(report));
  }

  /**
   * How long a restore would take, how much of the repository is verified, and what the second one
   * has, if that is known.
   */
  public static List<String> assurances(BackupReport report) {
    return Stream.of(
            report.recovery().filter(_ -> report.window().isPresent()).map(ReportText::recovery),
            report
                .progress()
                .pause()
                .map(it ->
                    "The last base backup paused the writes for %d ms.".formatted(it.toMillis())),
            Optional.of(report.progress().fallback())
                .filter(it -> !it.isEmpty())
                .map("The last base backup fell back to %s."::formatted),
            report
                .integrity()
                .filter(it -> it.checked().isPresent())
                .map(it -> integrity("the repository", it, report.at())),
            report.second().filter(it -> !it.address().isEmpty()).map(it -> second(it, report)))
        .flatMap(Optional::stream)
        .toList();
  }

  private static String second(SecondReport second, BackupReport report) {
    String state =
        second
            .window()
            .map(own ->
                report
                    .window()
                    .map(first -> first.to() - own.to())
                    .map(lag ->
                        lag > 0
                            ? DurationText.exact(Duration.ofSeconds(lag)) + " behind the first"
                            : "as recent as the first")
                    .orElse("restorable to " + Instant.ofEpochSecond(own.to())))
            .orElse("nothing is restorable yet");
    return "Second repository %s: %s%s."
        .formatted(
            second.address(),
            state,
            second.pending() > 0 ? "; snapshots left to copy: " + second.pending() : "");
  }

  private static String recovery(RecoveryTime time) {
    return "A restore would take about %s%s%s."
        .formatted(
            DurationText.rounded(time.estimate()),
            time.isMeasured() ? "" : " at assumed rates",
            time.target().map(it -> " (target: " + DurationText.rounded(it) + ")").orElse(""));
  }

  private static String integrity(String repository, Integrity state, Instant at) {
    return "Integrity check: %d%% of %s was read in the last 30 days, %s."
        .formatted(
            state.percent(at), repository, state.damage().isPresent() ? "DAMAGED" : "no damage");
  }

  /** The same for a shard or for config servers, which are restored only with their cluster. */
  public String ofSharded(String set, BackupReport report) {
    if (isUnconfirmed(report, now)) {
      return unconfirmed(set, report);
    }
    return "%s belongs to a sharded cluster, so it can't be restored alone (docs/concepts/backups.md#shards). %s%s"
        .formatted(
            set,
            report
                .window()
                .map(it ->
                    "It is backed up " + seconds(it) + "." + restoreTest(report) + gap(report))
                .orElse("It has no complete backup yet."),
            trouble(report));
  }

  private String trouble(BackupReport report) {
    return (report.trouble().isEmpty() ? "" : " Backup problem: %s.".formatted(report.trouble()))
        + withoutSnapshot(report)
        + inProgress(report);
  }

  /** The step of the present base backup, and what its lock holds up. */
  private String inProgress(BackupReport report) {
    String step = report.progress().step();
    return step.isEmpty() || report.at().plus(SILENCE).isBefore(now)
        ? ""
        : " A base backup is in progress: %s%s.%s"
            .formatted(
                step.substring(0, 1).toLowerCase(Locale.ROOT),
                step.substring(1),
                report.progress().lock().filter(it -> it.holds(now)).map(this::locked).orElse(""));
  }

  private String locked(BaseBackupProgress.Lock lock) {
    return " It has locked %s since %s, so drains, rollouts and %s wait."
        .formatted(
            lock.pod(),
            words(lock.from()),
            lock.builds().isEmpty() ? "index builds" : "the index build on " + lock.builds());
  }

  private static String withoutSnapshot(BackupReport report) {
    return report.snapshotFault().isEmpty()
        ? ""
        : " The VolumeSnapshot has failed, so the data files are copied instead: %s."
            .formatted(report.snapshotFault());
  }

  /** Whether the archive of the oplog has stopped at the end of its latest window. */
  public static boolean hasStopped(Window latest, Instant now) {
    return Instant.ofEpochSecond(latest.to()).plus(SILENCE).isBefore(now);
  }

  private String seconds(Window window) {
    return hasStopped(window, now)
        ? words(window) + "; oplog archiving stopped at that time"
        : "since " + words(Instant.ofEpochSecond(window.from()));
  }

  private String restoreTest(BackupReport report) {
    if (report.isRestoreTestDisabled()) {
      return " The restore test is disabled.";
    }
    Optional<String> awaited =
        report.progress().awaited().map(it -> " A restore test is due: %s.".formatted(it.state()));
    return report
        .restoreTest()
        .map(restoreTest ->
            " Last restore test: %s, in %s, %s."
                .formatted(
                    words(restoreTest.ended()),
                    DurationText.exact(restoreTest.took()),
                    restoreTest.fault().isEmpty() ? "identical" : "FAILED: " + restoreTest.fault()))
        .map(it -> it + awaited.orElse(""))
        .or(() -> awaited)
        .orElse(" No restore test yet: it runs after the second base backup.");
  }

  /**
   * For how long a restore will still run.
   *
   * @param passed the time since the restore began
   */
  public static String estimate(Optional<Duration> total, Duration passed) {
    String soFar = passed.isZero() ? "" : DurationText.exact(passed) + " so far. ";
    return soFar
        + total
            .map(it -> it.minus(passed))
            .map(left ->
                left.isPositive()
                    ? "About %s left".formatted(DurationText.rounded(left))
                    : "The restore is taking longer than estimated")
            .orElse("The remaining time is unknown");
  }

  /** The last of the earlier replica sets, the newest first. */
  private String earlier(List<EarlierSet> sets) {
    String named =
        sets.reversed().stream()
            .limit(MOST_EARLIER)
            .map(set ->
                " The earlier replica set %s can be restored %s."
                    .formatted(set.id(), words(set.seconds())))
            .collect(Collectors.joining());
    int more = sets.size() - MOST_EARLIER;
    return more > 0 ? "%s The JSON output of status lists %d more.".formatted(named, more) : named;
  }

  /** The end of the window before the last one, unless an earlier replica set has ended there. */
  private String gap(BackupReport report) {
    if (report.hasWholePeriod(now)) {
      return olderCopies(report);
    }
    return report.windows().reversed().stream()
        .skip(1)
        .findFirst()
        .filter(
            before -> report.earlier().stream().noneMatch(set -> set.seconds().to() == before.to()))
        .map(before ->
            " The archive has a gap after %s.".formatted(words(Instant.ofEpochSecond(before.to()))))
        .orElse("");
  }

  /** How far the base backups of this replica set go back beyond the latest window. */
  private String olderCopies(BackupReport report) {
    long earlierUntil =
        report.earlier().stream().mapToLong(set -> set.seconds().to()).max().orElse(Long.MIN_VALUE);
    List<Window> own = report.windows().stream().filter(it -> it.to() > earlierUntil).toList();
    return own.size() < 2
        ? ""
        : " Older base backups go back to %s%s."
            .formatted(
                words(Instant.ofEpochSecond(own.getFirst().from())),
                own.size() == BackupReport.MOST ? " or further" : "");
  }

  /** The remedy for a second that is in none of these windows. */
  public String instead(List<Window> windows) {
    int older = windows.size() - MOST_WINDOWS;
    if (older > 0) {
      return "%s. Older backups go back to %s or further. List them: setkeeper backup list"
          .formatted(
              instead(windows.subList(older, windows.size())),
              words(Instant.ofEpochSecond(windows.getFirst().from())));
    }
    return windows.isEmpty()
        ? "There is no complete backup yet. Check again in a minute: setkeeper status"
        : "It can be restored to any point in time "
            + windows.stream().map(this::words).collect(Collectors.joining(", and "));
  }

  /** The target of a restore, such as {@code today 03:41:20 UTC (before:1797478880,7)}. */
  public String words(Limit target) {
    String second = words(Instant.ofEpochSecond(target.second()));
    return target.isPlainSecond() ? second : "%s (%s)".formatted(second, target.argument());
  }

  /** A window, from its first to its last second. */
  public String words(Window window) {
    return "from %s to %s"
        .formatted(
            words(Instant.ofEpochSecond(window.from())), words(Instant.ofEpochSecond(window.to())));
  }

  /**
   * A moment, such as {@code today 03:41:20 UTC} or {@code 10 December 2026 03:41:20 UTC+5:30}. It
   * means the same to {@code restore} on every machine, which an abbreviation such as CST would
   * not.
   */
  public String words(Instant moment) {
    ZonedDateTime at = moment.atZone(zone);
    LocalDate today = now.atZone(zone).toLocalDate();
    String day = at.toLocalDate().equals(today) ? "today" : DAY.format(at);
    String offset = at.getOffset().getId().replaceAll("Z|(?<=[+-])0|:00$", "");
    return "%s %s UTC%s".formatted(day, TIME.format(at), offset);
  }
}
