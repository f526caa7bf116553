package io.setkeeper.e2e.history;

import io.setkeeper.e2e.history.Event.Change;
import io.setkeeper.e2e.history.Event.Done;
import io.setkeeper.e2e.history.Event.Excuse;
import io.setkeeper.e2e.history.Event.Fault;
import io.setkeeper.e2e.history.Event.Outcome;
import io.setkeeper.e2e.history.Event.Read;
import io.setkeeper.e2e.history.Event.Write;
import java.time.Duration;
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

  public <T extends Event> Stream<T> all(Class<T> type) {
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

  private long finishedOperations() {
    return all(Done.class).filter(it -> !it.isRefused()).count();
  }

  /** Returns how often an acknowledgement came from another member than the one before it. */
  long changesOfPrimary() {
    List<String> members =
        acknowledged().sorted(Comparator.comparingLong(Write::end)).map(Write::member).toList();
    return IntStream.range(1, members.size())
        .filter(i -> !members.get(i).equals(members.get(i - 1)))
        .count();
  }

  /**
   * The time between two acknowledgements, of which the second is that of {@code next}.
   *
   * @param length without the parts that have an {@link Excuse}
   */
  public record Stall(long start, Duration length, Write next) {}

  public Stream<Stall> stalls() {
    List<Excuse> excuses = all(Excuse.class).toList();
    List<Write> writes = acknowledged().sorted(Comparator.comparingLong(Write::end)).toList();
    return IntStream.range(1, writes.size())
        .mapToObj(i -> stall(writes.get(i - 1).end(), writes.get(i), excuses));
  }

  /** The excuses are in the order of their starts, and may overlap. */
  private static Stall stall(long start, Write next, List<Excuse> excuses) {
    long unexcused = 0;
    long counted = start;
    for (Excuse excuse : excuses) {
      unexcused += Math.clamp(excuse.start(), counted, next.end()) - counted;
      counted = Math.clamp(excuse.end(), counted, next.end());
    }
    return new Stall(start, Duration.ofMillis(unexcused + next.end() - counted), next);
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
    if (all(Change.class).count() < ENOUGH) {
      gaps.add("hardly any change events");
    }
    if (all(Done.class).count() > 2 * finishedOperations() + 1) {
      gaps.add("most operations were refused");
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
    return ("%d writes acknowledged (%d transactions), %d failed, %d unknown, %d reads, %d change"
            + " events, %d operations (%d refused), %d faults, %d changes of the primary")
        .formatted(
            acknowledged().count(),
            transactions(),
            writes(Outcome.FAILED).count(),
            writes(Outcome.UNKNOWN).count(),
            readsOfData(),
            all(Change.class).count(),
            all(Done.class).count(),
            all(Done.class).count() - finishedOperations(),
            all(Fault.class).count(),
            changesOfPrimary());
  }
}
