package io.setkeeper.e2e.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.e2e.history.Event.Change;
import io.setkeeper.e2e.history.Event.Done;
import io.setkeeper.e2e.history.Event.End;
import io.setkeeper.e2e.history.Event.Fault;
import io.setkeeper.e2e.history.Event.Outcome;
import io.setkeeper.e2e.history.Event.Read;
import io.setkeeper.e2e.history.Event.Repair;
import io.setkeeper.e2e.history.Event.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class HistoryTest {
  @Test
  void aRunWithWritesReadsAFaultAndAFailoverHasNoGaps() {
    assertThat(new History(run()).gaps()).isEmpty();
    assertThat(new History(run()).summary())
        .isEqualTo(
            "101 writes acknowledged (50 transactions), 1 failed, 1 unknown, 50 reads, 50 change"
                + " events, 2 operations (1 refused), 1 faults, 1 changes of the primary");
  }

  @Test
  void aRunWithoutAFaultShowsNothing() {
    assertThat(gapsWithout(Fault.class::isInstance)).containsExactly("no fault");
  }

  @Test
  void onlyAnAcknowledgementShowsANewPrimary() {
    assertThat(gapsWithout(it -> it instanceof Write write && write.number() == 1000))
        .containsExactly("no change of the primary");
  }

  @Test
  void aRunInWhichLittleSucceedsShowsNothing() {
    assertThat(gapsWithout(it -> it.start() < 5))
        .containsExactly(
            "hardly any acknowledged writes outside transactions",
            "hardly any committed transactions",
            "hardly any reads that found data",
            "hardly any change events");
  }

  @Test
  void aRunInWhichMostOperationsAreRefusedShowsNothing() {
    List<Event> events = run();
    events.add(new Done(110, 111, Operation.SCALE, true));
    assertThat(new History(events).gaps()).isEmpty();

    events.add(new Done(112, 113, Operation.SPREAD, true));
    assertThat(new History(events).gaps()).containsExactly("most operations were refused");
  }

  @Test
  void aRunInWhichNothingFailsDoesNotShowThatFailedWritesStayAbsent() {
    assertThat(gapsWithout(it -> it instanceof Write write && write.outcome() == Outcome.FAILED))
        .containsExactly("no write that failed");
  }

  @Test
  void everyEventIsOneLineThatCanBeReadAgain() {
    assertThat(run())
        .allSatisfy(event -> {
          assertThat(event.json()).hasLineCount(1);
          assertThat(Event.parse(event.json())).isEqualTo(event);
        });
  }

  private static List<String> gapsWithout(Predicate<Event> unwanted) {
    return new History(run().stream().filter(unwanted.negate()).toList()).gaps();
  }

  private static List<Event> run() {
    List<Event> events = new ArrayList<>();
    for (long i = 0; i < History.ENOUGH; i++) {
      events.add(new Write(i, i, 2 * i, List.of("a"), Outcome.ACKNOWLEDGED, "mongo-0", ""));
      events.add(
          new Write(i, i, 2 * i + 1, List.of("a", "b"), Outcome.ACKNOWLEDGED, "mongo-0", ""));
      events.add(new Read(i, i, "mongo-2", Map.of("a", List.of(0L))));
      events.add(new Change(i, "a", 2 * i));
    }
    events.add(new Done(60, 70, Operation.REPLACE, false));
    events.add(new Done(60, 70, Operation.UPGRADE, true));
    events.add(new Event.NewStream(71));
    events.add(new Event.StreamError(72, "no primary"));
    events.add(new Event.Excuse(73, 74, "two faults"));
    events.add(new Event.Rewind(76, 75));
    events.add(new Event.Copy(77, 78, "in a restore", Map.of("a", List.of(0L))));
    events.add(new Read(100, 100, "mongo-2", Map.of("c", List.of())));
    events.add(new Fault(101, "node-2 is switched off"));
    events.add(new Write(102, 103, 998, List.of("a"), Outcome.UNKNOWN, "mongo-1", "two\nlines"));
    events.add(new Write(104, 105, 999, List.of("a", "b"), Outcome.FAILED, "", "no primary"));
    events.add(new Write(106, 107, 1000, List.of("a"), Outcome.ACKNOWLEDGED, "mongo-1", ""));
    events.add(new Repair(108, "node-2 is switched on"));
    events.add(new End(109, Map.of("a", List.of(0L, 1L))));
    return events;
  }
}
