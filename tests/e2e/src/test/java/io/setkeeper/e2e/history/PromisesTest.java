package io.setkeeper.e2e.history;

import static io.setkeeper.e2e.history.FaultKind.API_SERVER_DOWN;
import static io.setkeeper.e2e.history.FaultKind.KILLED_MONGOD;
import static io.setkeeper.e2e.history.FaultKind.NODE_OFF;
import static io.setkeeper.e2e.history.FaultKind.STALLED_DISK;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.e2e.history.Promises.Circumstances;
import io.setkeeper.e2e.history.Schedule.Call;
import io.setkeeper.e2e.history.Schedule.Incident;
import io.setkeeper.e2e.history.Schedule.Round;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PromisesTest {
  private static final Circumstances USUAL = new Circumstances(Set.of("a"), List.of(), false, 0);

  @Test
  void oneFaultMustNotStopWritesButTwoMay() {
    assertThat(FaultKind.values()).noneMatch(it -> mayStop(USUAL, List.of(), it));
    assertThat(mayStop(USUAL, List.of(), KILLED_MONGOD, NODE_OFF)).isTrue();
  }

  @Test
  void ofAllOperationsOnlyAnInPlaceRestoreMayStopWritesEvenWithoutTheApiServer() {
    assertThat(Operation.values())
        .filteredOn(it -> mayStop(USUAL, List.of(call(it, 0)), API_SERVER_DOWN))
        .containsExactly(Operation.RESTORE_IN_PLACE);
  }

  @Test
  void aWarningExcusesOnlyTheLossOfAllMembersThatItNames() {
    List<Set<String>> warned = List.of(Set.of("a", "b"));

    assertThat(mayStop(new Circumstances(Set.of("a", "b"), warned, false, 0), List.of(), NODE_OFF))
        .isTrue();
    assertThat(mayStop(new Circumstances(Set.of("a"), warned, false, 0), List.of(), KILLED_MONGOD))
        .isFalse();
  }

  @Test
  void aCommandThatBeginsAfterAFaultMustNotTakeASecondMemberDown() {
    assertThat(mayStop(USUAL, List.of(call(Operation.UPGRADE, 12)), NODE_OFF)).isFalse();
    assertThat(mayStop(USUAL, List.of(call(Operation.UPGRADE, 0)), NODE_OFF)).isTrue();
    assertThat(mayStop(USUAL, List.of(call(Operation.RESTART, 12)), NODE_OFF)).isTrue();
  }

  @Test
  void twoCommandsMustNotStopWritesButOneBesideKubectlMay() {
    Call replace = call(Operation.REPLACE, 0);

    assertThat(mayStop(USUAL, List.of(replace, call(Operation.UPGRADE, 0)))).isFalse();
    assertThat(mayStop(USUAL, List.of(replace, call(Operation.RESTART, 0)))).isTrue();
  }

  @Test
  void theThirdStalledPrimaryOfAnHourMayStay() {
    assertThat(
            mayStop(new Circumstances(Set.of("a"), List.of(), false, 1), List.of(), STALLED_DISK))
        .isFalse();
    assertThat(
            mayStop(new Circumstances(Set.of("a"), List.of(), false, 2), List.of(), STALLED_DISK))
        .isTrue();
  }

  private static boolean mayStop(Circumstances seen, List<Call> calls, FaultKind... faults) {
    List<Incident> incidents =
        Stream.of(faults)
            .map(it -> new Incident(it, true, 0, Duration.ZERO, Duration.ofSeconds(30)))
            .toList();
    return Promises.excuse(new Round(calls, incidents), seen).isPresent();
  }

  private static Call call(Operation operation, int second) {
    return new Call(operation, 0, Duration.ofSeconds(second), OptionalInt.empty());
  }
}
