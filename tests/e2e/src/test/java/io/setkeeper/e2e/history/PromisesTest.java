package io.setkeeper.e2e.history;

import static io.setkeeper.e2e.history.FaultKind.API_SERVER_DOWN;
import static io.setkeeper.e2e.history.FaultKind.BUCKET_DOWN;
import static io.setkeeper.e2e.history.FaultKind.KILLED_MONGOD;
import static io.setkeeper.e2e.history.FaultKind.NODE_OFF;
import static io.setkeeper.e2e.history.FaultKind.STALLED_DISK;
import static io.setkeeper.e2e.history.Operation.REPLACE;
import static io.setkeeper.e2e.history.Operation.RESTART;
import static io.setkeeper.e2e.history.Operation.UPGRADE;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.e2e.history.Event.Excuse;
import io.setkeeper.e2e.history.Promises.Activity;
import io.setkeeper.e2e.history.Promises.Outage;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A fault lasts from second 100 to second 130, and an operation for a minute. */
class PromisesTest {
  private static final Promises THREE = new Promises(List.of(), 3, 0);
  private static final List<Outage> DEAD_NODE = List.of(outage(NODE_OFF, "a"));

  @Test
  void oneFaultMustNotStopWrites() {
    assertThat(FaultKind.values())
        .allMatch(it -> THREE.excuses(List.of(), List.of(outage(it, "a"))).isEmpty());
  }

  @Test
  void twoFaultsMayStopWritesFromTheSecondUntilTheMembersHaveRestarted() {
    Outage later = new Outage(KILLED_MONGOD, Set.of("b"), false, 110_000, 140_000);

    assertThat(THREE.excuses(List.of(), List.of(outage(NODE_OFF, "a"), later)))
        .containsExactly(new Excuse(110_000, 260_000, "two faults"));
    assertThat(THREE.excuses(List.of(), List.of(outage(BUCKET_DOWN), later))).isEmpty();
  }

  @Test
  void ofAllOperationsOnlyAnInPlaceRestoreMayStopWritesEvenWithoutTheApiServer() {
    List<Outage> outage = List.of(outage(API_SERVER_DOWN));

    assertThat(Operation.values())
        .filteredOn(it -> !THREE.excuses(List.of(activity(it, 90)), outage).isEmpty())
        .containsExactly(Operation.RESTORE_IN_PLACE);
  }

  @Test
  void aWarningExcusesOnlyTheLossOfAllMembersThatItNames() {
    Promises warned = new Promises(List.of(Set.of("a", "b")), 3, 0);

    assertThat(warned.excuses(List.of(), List.of(outage(NODE_OFF, "a", "b")))).hasSize(1);
    assertThat(warned.excuses(List.of(), List.of(outage(KILLED_MONGOD, "a")))).isEmpty();
  }

  @Test
  void aCommandThatBeginsAfterAFaultMustNotTakeASecondMemberDown() {
    assertThat(THREE.excuses(List.of(activity(UPGRADE, 110)), DEAD_NODE)).isEmpty();
    assertThat(THREE.excuses(List.of(activity(UPGRADE, 109)), DEAD_NODE)).hasSize(1);
    assertThat(THREE.excuses(List.of(activity(RESTART, 110)), DEAD_NODE)).hasSize(1);
  }

  @Test
  void anOperationExcusesNothingOnceItIsOverOrIfFiveVotersHaveRoomForBoth() {
    List<Activity> restart = List.of(activity(RESTART, 90));
    Promises five = new Promises(List.of(), 5, 0);

    assertThat(THREE.excuses(List.of(activity(UPGRADE, 39)), DEAD_NODE)).isEmpty();
    assertThat(five.excuses(restart, DEAD_NODE)).isEmpty();
    assertThat(five.excuses(restart, List.of(outage(NODE_OFF, "a", "b")))).hasSize(1);
  }

  @Test
  void twoCommandsMustNotStopWritesButOneBesideKubectlMay() {
    Activity replace = activity(REPLACE, 0);

    assertThat(THREE.excuses(List.of(replace, activity(UPGRADE, 0)), List.of())).isEmpty();
    assertThat(THREE.excuses(List.of(replace, activity(RESTART, 0)), List.of())).hasSize(1);
  }

  @Test
  void theThirdStalledPrimaryOfAnHourMayStay() {
    List<Outage> stall = List.of(outage(STALLED_DISK, "a"));

    assertThat(new Promises(List.of(), 3, 1).excuses(List.of(), stall)).isEmpty();
    assertThat(new Promises(List.of(), 3, 2).excuses(List.of(), stall)).hasSize(1);
  }

  private static Outage outage(FaultKind kind, String... victims) {
    return new Outage(kind, Set.of(victims), true, 100_000, 130_000);
  }

  private static Activity activity(Operation operation, long second) {
    return new Activity(operation, false, second * 1000, (second + 60) * 1000);
  }
}
