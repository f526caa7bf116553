package io.setkeeper.repository.history;

import io.setkeeper.core.backup.Retention;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The base backups and segments of one replica set that a {@link Retention} does not keep. Pure.
 *
 * <p>Every second of the period needs the last base backup before the period, and everything after
 * it. The last two base backups stay at any age, because one can be damaged. The newest segment
 * stays, because the archive continues from it.
 *
 * <p>A restore ends with a whole second, and a base backup ends within one. So an older base backup
 * stays together with the segment that completes its second. Only a base backup that has such a
 * segment counts as the one of its day, week or month.
 *
 * <pre>
 *   backups:   1     2     3     4     5
 *   period:                         ──────────
 *   kept:            2─          4─────5──────     if 2 is the last of its week
 * </pre>
 *
 * <p>The sets of a sharded cluster are copied at different seconds, and restored to one. So their
 * older base backups stay with the oplog up to the end of their day.
 *
 * @param own the backups of the set
 * @param begin the first second of the period
 */
record Expiry(Backups own, long begin, Retention retention, ZoneId zone, boolean isSharded) {
  /**
   * The names of what can be deleted. Base backups come first: none must stay without its oplog.
   */
  List<String> ids() {
    OplogIndex archive = new OplogIndex(own.segments());
    Optional<BaseBackup> first =
        own.copies().reversed().stream()
            .skip(1)
            .filter(copy -> copy.at().seconds() <= begin)
            .findFirst()
            .or(() -> own.copies().stream().findFirst());
    Set<BaseBackup> older =
        chosen(own.copies().stream().filter(copy -> ownSecond(archive, copy).isPresent()).toList());
    Set<OplogSegment> staying = new HashSet<>();
    older.forEach(copy ->
        kept(archive, copy, zone, isSharded)
            .map(RecoveryPlan::segments)
            .ifPresent(staying::addAll));
    List<OplogSegment> needed = archive.needed();
    needed.stream().filter(segment -> !isOld(segment, first)).forEach(staying::add);
    needed.reversed().stream().limit(1).forEach(staying::add);
    return Stream.concat(
            own.copies().stream()
                .takeWhile(copy -> !first.equals(Optional.of(copy)))
                .filter(copy -> !older.contains(copy))
                .map(BaseBackup::id),
            own.segments().stream().filter(it -> !staying.contains(it)).map(OplogSegment::id))
        .toList();
  }

  /**
   * The daily, weekly and monthly ones among these base backups, of which the oldest comes first.
   */
  private Set<BaseBackup> chosen(List<BaseBackup> copies) {
    Set<BaseBackup> chosen = new HashSet<>();
    chosen.addAll(lastOfEach(copies, retention.daily(), day -> day));
    chosen.addAll(lastOfEach(copies, retention.weekly(), day -> day.with(DayOfWeek.MONDAY)));
    chosen.addAll(lastOfEach(copies, retention.monthly(), day -> day.withDayOfMonth(1)));
    return chosen;
  }

  private List<BaseBackup> lastOfEach(
      List<BaseBackup> copies, int count, UnaryOperator<LocalDate> firstDay) {
    Map<LocalDate, BaseBackup> last = new HashMap<>();
    for (BaseBackup copy : copies.reversed()) {
      if (last.size() < count) {
        LocalDate day = LocalDate.ofInstant(Instant.ofEpochSecond(copy.at().seconds()), zone);
        last.putIfAbsent(firstDay.apply(day), copy);
      }
    }
    return List.copyOf(last.values());
  }

  static Optional<RecoveryPlan> kept(
      OplogIndex archive, BaseBackup copy, ZoneId zone, boolean isSharded) {
    if (!isSharded) {
      return ownSecond(archive, copy);
    }
    long midnight =
        LocalDate.ofInstant(Instant.ofEpochSecond(copy.at().seconds()), zone)
            .plusDays(1)
            .atStartOfDay(zone)
            .toEpochSecond();
    return archive.plan(copy, Limit.endOf(Math.min(midnight - 1, archive.lastSecond(copy.at()))));
  }

  private static Optional<RecoveryPlan> ownSecond(OplogIndex archive, BaseBackup copy) {
    return archive.plan(copy, Limit.endOf(copy.at().seconds()));
  }

  private boolean isOld(OplogSegment segment, Optional<BaseBackup> first) {
    return first
        .map(copy -> segment.to().compareTo(copy.at()) <= 0)
        .orElse(segment.to().seconds() < begin);
  }
}
