package io.setkeeper.status.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.Pvc;
import io.setkeeper.history.History;
import io.setkeeper.history.Lane;
import io.setkeeper.history.LaneState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The size with which a stopped replica set is started. */
class StoppedSetsTest {
  private static final List<Pvc> OF_FIVE = List.of(new Pvc("data-tea-4", 4, "a"));

  private static String remedy(History history, List<Pvc> pvcs) {
    return StoppedSets.of(Objects.statefulSet(0, "tea"), history, pvcs, Objects.COMMANDS).remedy();
  }

  @Test
  void membersThatWereRemovedBeforeTheStopDoNotCount() {
    Lane member = Lane.EMPTY.with(Instant.EPOCH, LaneState.AWAY);
    Lane removed = member.with(Instant.ofEpochSecond(1), LaneState.ABSENT);
    History history =
        new History(
            Map.of(History.SET, member, "tea-0", member, "tea-4", removed),
            List.of(),
            Instant.EPOCH,
            History.EMPTY.recorder());

    assertThat(remedy(history, OF_FIVE))
        .isEqualTo("Start tea: setkeeper scale statefulset/tea --replicas=1 --state /srv/box");
  }

  @Test
  void withoutAHistoryEveryPvcGetsItsPod() {
    assertThat(remedy(History.EMPTY, OF_FIVE)).contains("--replicas=5");
    assertThat(remedy(History.EMPTY, List.of(Pvc.unlisted("forbidden")))).contains("--replicas=3");
  }
}
