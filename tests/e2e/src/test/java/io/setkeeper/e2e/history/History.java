package io.setkeeper.e2e.history;

import io.setkeeper.e2e.history.Event.Fault;
import io.setkeeper.e2e.history.Event.Outcome;
import io.setkeeper.e2e.history.Event.Read;
import io.setkeeper.e2e.history.Event.Write;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The events of a run, in the order of their starts. */
public record History(List<Event> events) {
  /** The least number of writes, of transactions and of reads in a run that shows something. */
  static final int ENOUGH = 50;

  public History {
    events = events.stream().sorted(Comparator.comparingLong(Event::start)).toList();
  }

  <T extends Event> Stream<T> all(Class<T> type) {
    return events.stream().filter(type::isInstance).map(type::cast);
  }

  public Stream<Write> acknowledged() {
    return writes(Outcome.ACKNOWLEDGED);
  }

  private Stream<Write> writes(Outcome outcome) {
    return all(Write.class).filter(write -> write.outcome() == outcome);
  }

  private long transactions() {
    return acknowledged().filter(write -> write.keys().size() > 1).count();
  }

  private long readsOfData() {
    return all(Read.class)
        .filter(read -> read.lists().values().stream().anyMatch(list -> !list.isEmpty()))
        .count();
  }

  /** Returns how often an acknowledgement came from another member than the one before it. */
  long changesOfPrimary() {
    List<String> members =
        acknowledged().sorted(Comparator.comparingLong(Write::end)).map(Write::member).toList();
    return IntStream.range(1, members.size())
        .filter(i -> !members.get(i).equals(members.get(i - 1)))
        .count();
  }

  /** Returns what the run lacks. Without these things, a history with no anomaly shows nothing. */
  public List<String> gaps() {
    List<String> gaps = new ArrayList<>();
    if (acknowledged().count() - transactions() < ENOUGH) {
      gaps.add("hardly any acknowledged writes outside transactions");
    }
    if (transactions() < ENOUGH) {
      gaps.add("hardly any committed transactions");
    }
    if (readsOfData() < ENOUGH) {
      gaps.add("hardly any reads that found data");
    }
    if (writes(Outcome.FAILED).findAny().isEmpty()) {
      gaps.add("no write that failed");
    }
    if (all(Fault.class).findAny().isEmpty()) {
      gaps.add("no fault");
    }
    if (changesOfPrimary() == 0) {
      gaps.add("no change of the primary");
    }
    return gaps;
  }

  /** Returns the counts on one line. */
  public String summary() {
    return ("%d writes acknowledged (%d transactions), %d failed, %d unknown, %d reads, %d faults,"
            + " %d changes of the primary")
        .formatted(
            acknowledged().count(),
            transactions(),
            writes(Outcome.FAILED).count(),
            writes(Outcome.UNKNOWN).count(),
            readsOfData(),
            all(Fault.class).count(),
            changesOfPrimary());
  }
}
