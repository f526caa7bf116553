package io.setkeeper.e2e.history;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;

import io.setkeeper.e2e.history.Anomaly.Kind;
import io.setkeeper.e2e.history.Event.Change;
import io.setkeeper.e2e.history.Event.Copy;
import io.setkeeper.e2e.history.Event.End;
import io.setkeeper.e2e.history.Event.NewStream;
import io.setkeeper.e2e.history.Event.Outcome;
import io.setkeeper.e2e.history.Event.Read;
import io.setkeeper.e2e.history.Event.Rewind;
import io.setkeeper.e2e.history.Event.Write;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The judge of a history. It is pure.
 *
 * <p>Lists only grow, and what a majority has committed is never rolled back. So each majority read
 * must be a prefix of its list at the end. It may be a short one: a secondary or a deposed primary
 * answers with old data. A number that is wrong in a read is therefore either wrong at the end too,
 * or taken back. Only a part of a transaction can show in a read and leave no trace at the end.
 *
 * <p>A write with an unknown outcome may be there or not. If it is, it must be there once and
 * whole.
 *
 * <p>A {@link Copy} has the writes that were acknowledged before its time, and none that began
 * after it. The end is such a copy, too. A {@link Rewind} undoes the writes between its target and
 * its switch, so what clients saw before it is compared with the last copy before it. What they saw
 * after that copy counts only up to the target.
 */
public final class Checker {
  /** The milliseconds by which a stream may lag when a rewind ends it. */
  private static final long LAG_OF_A_STREAM = 30_000;

  private final History history;
  private final List<Copy> copies;
  private final Map<Long, Write> writes;
  private final List<Rewind> rewinds;
  private final Map<String, List<Long>> end;
  private final List<Anomaly> found = new ArrayList<>();

  private Checker(History history) {
    this.history = history;
    writes = history.all(Write.class).collect(toMap(Write::number, Function.identity()));
    copies = history.all(Copy.class).toList();
    rewinds = history.all(Rewind.class).toList();
    end =
        history
            .all(End.class)
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("The history has no end"))
            .lists();
  }

  /** Returns the anomalies of a history that has its {@link End}. */
  public static List<Anomaly> check(History history) {
    Checker checker = new Checker(history);
    checker.checkCopy(new Copy(Long.MAX_VALUE, Long.MAX_VALUE, "at the end", checker.end));
    checker.copies.forEach(checker::checkCopy);
    history.all(Read.class).forEach(checker::checkRead);
    history.all(NewStream.class).forEach(checker::checkStream);
    checker.found.addAll(stoppedWrites(history));
    return List.copyOf(checker.found);
  }

  /** Returns the stalls that broke the promise. The history needs no end. */
  public static List<Anomaly> stoppedWrites(History history) {
    return history
        .stalls()
        .filter(it -> it.length().compareTo(Promises.LONGEST_STALL) > 0)
        .map(it ->
            new Anomaly(
                Kind.WRITES_STOPPED,
                it.next().number(),
                "%d ms without an excuse, in the stall after %s"
                    .formatted(it.length().toMillis(), Instant.ofEpochMilli(it.start()))))
        .toList();
  }

  private void checkCopy(Copy copy) {
    history.all(Write.class).forEach(write -> checkWrite(write, copy));
    copy.lists().forEach((key, list) -> checkList(key, list, copy));
    copy.lists().forEach((key, list) -> checkPrefix(key, list, copy.start(), copy.what()));
  }

  private void checkWrite(Write write, Copy copy) {
    List<String> without =
        write.keys().stream()
            .filter(key -> !list(copy.lists(), key).contains(write.number()))
            .toList();
    if (without.isEmpty()) {
      return;
    }
    String where = "not in " + without + " " + copy.what();
    if (isRequired(write, copy)) {
      found.add(
          new Anomaly(
              Kind.LOST, write.number(), "acknowledged by " + write.member() + ", " + where));
    }
    if (without.size() < write.keys().size()) {
      found.add(new Anomaly(Kind.APPLIED_IN_PART, write.number(), where));
    }
  }

  private boolean isRequired(Write write, Copy copy) {
    return write.outcome() == Outcome.ACKNOWLEDGED
        && write.end() <= copy.start()
        && rewindsBefore(copy).stream()
            .noneMatch(it -> it.target() < write.end() && write.end() < it.start());
  }

  private boolean isTooLate(Write write, Copy copy) {
    return write.start() > copy.end()
        || rewindsBefore(copy).stream()
            .anyMatch(it -> it.target() < write.start() && write.end() < it.start());
  }

  private List<Rewind> rewindsBefore(Copy copy) {
    return rewinds.stream().filter(it -> it.start() <= copy.end()).toList();
  }

  private void checkList(String key, List<Long> list, Copy copy) {
    String where = "in " + key + " " + copy.what();
    Set<Long> before = new HashSet<>();
    for (long number : list) {
      Write write = writes.get(number);
      if (!before.add(number)) {
        found.add(new Anomaly(Kind.APPLIED_TWICE, number, where));
      } else if (write == null || !write.keys().contains(key)) {
        found.add(new Anomaly(Kind.NEVER_WRITTEN, number, where));
      } else if (write.outcome() == Outcome.FAILED) {
        found.add(new Anomaly(Kind.FAILED_BUT_APPLIED, number, where));
      } else if (isTooLate(write, copy)) {
        found.add(new Anomaly(Kind.AFTER_THE_TARGET, number, where));
      }
    }
  }

  private void checkRead(Read read) {
    String where = "in the read from %s at %d".formatted(read.member(), read.start());
    read.lists().forEach((key, list) -> checkPrefix(key, list, read.end(), where));
    for (long number : read.lists().values().stream().flatMap(List::stream).distinct().toList()) {
      Write write = writes.get(number);
      List<String> without =
          write == null
              ? List.of()
              : write.keys().stream()
                  .filter(read.lists()::containsKey)
                  .filter(key -> !list(read.lists(), key).contains(number))
                  .toList();
      if (!without.isEmpty()) {
        found.add(new Anomaly(Kind.APPLIED_IN_PART, number, "not in " + without + " " + where));
      }
    }
  }

  private void checkPrefix(String key, List<Long> seen, long time, String where) {
    Optional<Copy> copy = lastCopyAfter(time);
    List<Long> read = copy.isPresent() ? seen : lasting(seen, time);
    List<Long> last = list(copy.map(Copy::lists).orElse(end), key);
    for (int i = 0; i < read.size(); i++) {
      if (i == last.size() || !read.get(i).equals(last.get(i))) {
        found.add(new Anomaly(Kind.READ_TAKEN_BACK, read.get(i), "in " + key + " " + where));
        return;
      }
    }
  }

  /** Returns the last copy between a time and the next rewind. Empty if none follows. */
  private Optional<Copy> lastCopyAfter(long time) {
    long until = nextSwitch(time);
    return copies.reversed().stream()
        .filter(it -> until < Long.MAX_VALUE && time < it.start() && it.end() < until)
        .findFirst();
  }

  private long nextSwitch(long time) {
    return rewinds.stream()
        .mapToLong(Rewind::start)
        .filter(it -> it > time)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Returns the start of a list that no rewind after this time can have undone. */
  private List<Long> lasting(List<Long> list, long time) {
    Optional<Long> target = earliestTargetAfter(time);
    if (target.isEmpty()) {
      return list;
    }
    return list.stream().takeWhile(it -> isAcknowledgedBy(it, target.get())).toList();
  }

  private boolean isAcknowledgedBy(long number, long time) {
    Write write = writes.get(number);
    return write != null && write.outcome() == Outcome.ACKNOWLEDGED && write.end() <= time;
  }

  private Optional<Long> earliestTargetAfter(long time) {
    return rewinds.stream().filter(it -> it.start() > time).map(Rewind::target).min(Long::compare);
  }

  /** A stream counts until the next rewind. What it reports after that has no meaning. */
  private void checkStream(NewStream stream) {
    Map<String, List<Long>> reported = changes(stream, nextSwitch(stream.start()));
    Optional<Copy> copy = lastCopyAfter(stream.start());
    if (copy.isPresent()) {
      changes(stream, copy.get().start())
          .forEach((key, list) -> checkOrder(key, list, copy.get().lists()));
    } else {
      reported.forEach((key, list) -> checkOrder(key, lasting(list, stream.start()), end));
    }
    long due =
        Math.max(
            earliestTargetAfter(stream.start()).orElse(Long.MAX_VALUE),
            copy.map(it -> it.start() - LAG_OF_A_STREAM).orElse(0L));
    for (Write write : history.acknowledged().toList()) {
      if (write.start() > stream.start()
          && write.end() <= due
          && !write.keys().stream().allMatch(key -> list(reported, key).contains(write.number()))) {
        found.add(new Anomaly(Kind.CHANGE_MISSED, write.number(), "begun at " + write.start()));
      }
    }
  }

  private Map<String, List<Long>> changes(NewStream stream, long until) {
    return history
        .all(Change.class)
        .filter(it -> stream.start() <= it.start() && it.start() < until)
        .collect(groupingBy(Change::key, mapping(Change::number, toList())));
  }

  private void checkOrder(String key, List<Long> reported, Map<String, List<Long>> later) {
    int previous = -1;
    for (long number : reported) {
      int place = list(later, key).indexOf(number);
      if (place <= previous) {
        found.add(new Anomaly(Kind.CHANGE_WRONG, number, "in " + key));
      }
      previous = Math.max(previous, place);
    }
  }

  private static List<Long> list(Map<String, List<Long>> lists, String key) {
    return lists.getOrDefault(key, List.of());
  }
}
