package io.setkeeper.e2e.history;

import static java.util.stream.Collectors.toMap;

import io.setkeeper.e2e.history.Anomaly.Kind;
import io.setkeeper.e2e.history.Event.End;
import io.setkeeper.e2e.history.Event.Outcome;
import io.setkeeper.e2e.history.Event.Read;
import io.setkeeper.e2e.history.Event.Write;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The judge of a history. It is pure, and uses no time.
 *
 * <p>Lists only grow, and what a majority has committed is never rolled back. So each majority read
 * must be a prefix of its list at the end. It may be a short one: a secondary or a deposed primary
 * answers with old data. A number that is wrong in a read is therefore either wrong at the end too,
 * or taken back. Only a part of a transaction can show in a read and leave no trace at the end.
 *
 * <p>A write with an unknown outcome may be there or not. If it is, it must be there once and
 * whole.
 */
public final class Checker {
  private final Map<Long, Write> writes;
  private final Map<String, List<Long>> end;
  private final List<Anomaly> found = new ArrayList<>();

  private Checker(History history) {
    writes = history.all(Write.class).collect(toMap(Write::number, Function.identity()));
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
    history.all(Write.class).forEach(checker::checkWrite);
    checker.end.forEach(checker::checkList);
    history.all(Read.class).forEach(checker::checkRead);
    return List.copyOf(checker.found);
  }

  private void checkWrite(Write write) {
    List<String> without =
        write.keys().stream().filter(key -> !list(end, key).contains(write.number())).toList();
    String where = "not in " + without + " at the end";
    if (write.outcome() == Outcome.ACKNOWLEDGED && !without.isEmpty()) {
      found.add(
          new Anomaly(
              Kind.LOST, write.number(), "acknowledged by " + write.member() + ", " + where));
    }
    if (!without.isEmpty() && without.size() < write.keys().size()) {
      found.add(new Anomaly(Kind.APPLIED_IN_PART, write.number(), where));
    }
  }

  private void checkList(String key, List<Long> list) {
    String where = "in " + key + " at the end";
    Set<Long> before = new HashSet<>();
    for (long number : list) {
      Write write = writes.get(number);
      if (!before.add(number)) {
        found.add(new Anomaly(Kind.APPLIED_TWICE, number, where));
      } else if (write == null || !write.keys().contains(key)) {
        found.add(new Anomaly(Kind.NEVER_WRITTEN, number, where));
      } else if (write.outcome() == Outcome.FAILED) {
        found.add(new Anomaly(Kind.FAILED_BUT_APPLIED, number, where));
      }
    }
  }

  private void checkRead(Read read) {
    String where = "in the read from %s at %d".formatted(read.member(), read.start());
    read.lists().forEach((key, list) -> checkPrefix(key, list, where));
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

  private void checkPrefix(String key, List<Long> read, String where) {
    List<Long> last = list(end, key);
    for (int i = 0; i < read.size(); i++) {
      if (i == last.size() || !read.get(i).equals(last.get(i))) {
        found.add(new Anomaly(Kind.READ_TAKEN_BACK, read.get(i), "in " + key + " " + where));
        return;
      }
    }
  }

  private static List<Long> list(Map<String, List<Long>> lists, String key) {
    return lists.getOrDefault(key, List.of());
  }
}
