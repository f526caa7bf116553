package io.setkeeper.repository.isolated;

import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Description;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.history.RecoveryPlan;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.history.Verification;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The snapshots of a StatefulSet that an isolated repository no longer needs, judged by their
 * receipts.
 *
 * <p>Why no change of the source takes a restorable time away before its period has ended. A
 * snapshot is <em>recent</em> if it was received within the period, and otherwise <em>old</em>.
 *
 * <ul>
 *   <li>A recent snapshot is never released, even if another one claims to contain it.
 *   <li>An old one is released only if it ends before the <em>anchor</em>: an old base backup
 *       before which no recent snapshot begins. A time that became restorable within the period
 *       needs a recent snapshot, so the way to it begins at the anchor, or passes it, or begins
 *       later. That holds for every cutoff within the period.
 *   <li>So a recent snapshot can only move the anchor back. Whatever an intruder has sent releases
 *       nothing until it is old, and by then all that came before it has had its period.
 * </ul>
 *
 * <pre>
 *   received:     B1 ── B2 ── B3 ─│─ B4 ── F ──      │ the start of the period
 *   released:     B1 ── B2 ──                        F is forged, and dated after B3
 *   released:     nothing                            F is dated before B2
 * </pre>
 *
 * <p>A daily, weekly or monthly base backup is chosen among those that were received in its day,
 * week or month, as the repository was at the end of it. Nothing that arrives later changes that.
 */
record ReceiptExpiry(
    ReceivedBackups all, String statefulSet, Retention kept, ZonedDateTime now, boolean isSharded) {
  Set<String> released() {
    StoredSet stored = all.side().of(statefulSet);
    Set<String> released = new HashSet<>();
    for (String set : stored.sets()) {
      Backups own = stored.backups().only(set);
      anchor(own).ifPresent(anchor -> released.addAll(before(anchor, own)));
      Stream.of(
              chosen(own, kept.daily(), Period.ofDays(1), day -> day),
              chosen(own, kept.weekly(), Period.ofWeeks(1), day -> day.with(DayOfWeek.MONDAY)),
              chosen(own, kept.monthly(), Period.ofMonths(1), day -> day.withDayOfMonth(1)))
          .flatMap(List::stream)
          .forEach(plan -> {
            released.remove(plan.copy().id());
            plan.segments().forEach(it -> released.remove(it.id()));
          });
    }
    List<Long> cutoffs =
        Stream.concat(
                Stream.of(begin() - 1),
                stored.backups().without(List.copyOf(released)).ids().stream().map(all::receipt))
            .toList();
    released.addAll(unused(stored.descriptions().stream().map(Description::id).toList(), cutoffs));
    released.addAll(unused(stored.topologies(), cutoffs));
    stored.backups().restoreTests().stream()
        .map(Verification::id)
        .filter(this::isOld)
        .forEach(released::add);
    return released;
  }

  private long begin() {
    return now.toInstant().minus(kept.period()).getEpochSecond();
  }

  private boolean isOld(String id) {
    return all.receipt(id) < begin();
  }

  private Optional<OpTime> anchor(Backups own) {
    List<OpTime> recent =
        Stream.concat(
                own.copies().stream().filter(it -> !isOld(it.id())).map(BaseBackup::at),
                own.segments().stream().filter(it -> !isOld(it.id())).map(OplogSegment::from))
            .toList();
    return own.copies().reversed().stream()
        .filter(it -> isOld(it.id()))
        .map(BaseBackup::at)
        .filter(at -> recent.stream().allMatch(start -> at.equals(start) || isBefore(at, start)))
        .findFirst();
  }

  private List<String> before(OpTime anchor, Backups own) {
    return Stream.concat(
            own.copies().stream().filter(it -> isBefore(it.at(), anchor)).map(BaseBackup::id),
            own.segments().stream().filter(it -> isBefore(it.to(), anchor)).map(OplogSegment::id))
        .filter(this::isOld)
        .toList();
  }

  /** Positions are ordered by their terms first, which a forgery can set against the time. */
  private static boolean isBefore(OpTime one, OpTime other) {
    return one.compareTo(other) < 0 && one.seconds() <= other.seconds();
  }

  /** The newest restorable base backup of each of the last days, weeks or months that got one. */
  private List<RecoveryPlan> chosen(
      Backups own, int count, Period length, UnaryOperator<LocalDate> firstDay) {
    return own.copies().stream()
        .flatMap(it -> Stream.ofNullable(all.receipts().get(it.id())))
        .map(it -> firstDay.apply(LocalDate.ofInstant(Instant.ofEpochSecond(it), now.getZone())))
        .distinct()
        .sorted(Comparator.reverseOrder())
        .limit(count)
        .flatMap(day -> newest(own, second(day), second(day.plus(length))).stream())
        .toList();
  }

  private long second(LocalDate day) {
    return day.atStartOfDay(now.getZone()).toEpochSecond();
  }

  private Optional<RecoveryPlan> newest(Backups own, long from, long end) {
    Backups then = own.without(own.ids().stream().filter(id -> all.receipt(id) >= end).toList());
    return then.copies().reversed().stream()
        .filter(it -> all.receipt(it.id()) >= from)
        .flatMap(it -> then.keptWith(it, now.getZone(), isSharded).stream())
        .findFirst();
  }

  /** The old descriptions or topologies that were the last to arrive at none of these times. */
  private List<String> unused(List<String> ids, List<Long> cutoffs) {
    NavigableSet<Long> receipts =
        ids.stream().map(all::receipt).collect(Collectors.toCollection(TreeSet::new));
    Set<Long> used =
        cutoffs.stream()
            .flatMap(it -> Stream.ofNullable(receipts.floor(it)))
            .collect(Collectors.toSet());
    return ids.stream().filter(id -> isOld(id) && !used.contains(all.receipt(id))).toList();
  }
}
