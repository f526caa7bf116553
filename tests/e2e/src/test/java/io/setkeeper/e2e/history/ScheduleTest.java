package io.setkeeper.e2e.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.e2e.history.Schedule.Change;
import io.setkeeper.e2e.history.Schedule.Outage;
import io.setkeeper.e2e.history.Schedule.Round;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScheduleTest {
  @Test
  void theSeedDecidesTheRounds() {
    assertThat(rounds(1, 20)).isEqualTo(rounds(1, 20)).isNotEqualTo(rounds(2, 20));
  }

  @Test
  void thePrimarysNodeDiesFirstAndEightRoundsHaveEveryKindOfFault() {
    for (long seed = 0; seed < 100; seed++) {
      List<Round> rounds = rounds(seed, 8);

      assertThat(rounds.getFirst().outage()).isEqualTo(Outage.SWITCHED_OFF);
      assertThat(rounds.getFirst().hitsPrimary()).isTrue();
      assertThat(rounds).extracting(Round::outage).contains(Outage.values());
      assertThat(rounds).extracting(Round::change).contains(Change.values());
    }
  }

  private static List<Round> rounds(long seed, int count) {
    return Stream.generate(new Schedule(seed)::next).limit(count).toList();
  }
}
