package io.setkeeper.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.simulator.keeper.KeeperMutation;
import io.setkeeper.simulator.trace.Trace;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The test of seeds that once violated an invariant. A change of the model changes what these seeds
 * do. So each fault also has its own test, next to the rule that was fixed.
 */
class SeedsOnceViolatingTest {
  @ParameterizedTest
  @CsvSource({
    "400027072, overlapping-majorities",
    "400041592, overlapping-majorities",
    "300002923, no-vote-without-data",
    "400017834, no-vote-without-data",
    "200009519, whole-in-the-end",
    "58694213, ids-used-once",
    "1417220662916169, ids-used-once",
    "100009416, ids-used-once",
    "400011114, ids-used-once",
    "700000132, overlapping-majorities",
    "6775, overlapping-majorities",
    "5714, whole-in-the-end",
    "700047419, whole-in-the-end",
    "800007416, overlapping-majorities",
    "146877284976062, whole-in-the-end",
    "910000113042, overlapping-majorities",
    "141076855159464, whole-in-the-end",
    "113163474018611, overlapping-majorities",
    "113163474026546, whole-in-the-end",
    "113163474099112, overlapping-majorities",
    "113163474129923, whole-in-the-end",
    "113163474196073, overlapping-majorities",
    "113163474227384, whole-in-the-end",
    "247130313615333, whole-in-the-end",
    "247130313624935, departures-leave-a-majority",
    "247130313693852, whole-in-the-end",
    "247130313736277, whole-in-the-end",
    "247130313873118, departures-leave-a-majority",
    "247130313884093, departures-leave-a-majority",
    "247130313884538, departures-leave-a-majority",
    "251139168971607, whole-in-the-end",
    "197855524134205, overlapping-majorities",
    "640625248165, rollouts-stop",
    "281136975154093, overlapping-majorities",
    "910000000554, no-vote-without-data",
    "771226156013, one-initiation",
    "881226026450, whole-in-the-end",
    "992226089620, departures-leave-a-majority",
    "268662408699511, voters-keep-their-volumes",
    "10510, shared-stalls-are-reported",
    "214497645662208, acknowledged-writes",
    "193326219460796, overlapping-majorities",
    "259024091184420, whole-in-the-end",
    "1097732923988763, writes-resume",
    "820270104008190, acknowledged-writes",
  })
  void holdNow(long seed, String violated) {
    Result result = Simulation.runOwnSet(seed, KeeperMutation.NONE, Trace.silent());
    assertThat(result.violation()).as("seed %d, which violated %s", seed, violated).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "70000000032438, whole-in-the-end",
    "70000000045059, whole-in-the-end",
    "70000000119966, ids-used-once",
  })
  void holdNowDuringAMigration(long seed, String violated) {
    Result result = Simulation.runMigration(seed, KeeperMutation.NONE, Trace.silent());
    assertThat(result.violation()).as("seed %d, which violated %s", seed, violated).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"5000000270109560, whole-in-the-end"})
  void holdNowWithAStandby(long seed, String violated) {
    Result result = Simulation.run(seed, KeeperMutation.NONE, Trace.silent());
    assertThat(result.violation()).as("seed %d, which violated %s", seed, violated).isEmpty();
  }
}
