package io.setkeeper.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.reconcile.Scene;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MemberStatesTest {
  private static Map<String, LaneState> states(Scene scene, Map<String, LaneState> before) {
    return new MemberStates(scene.snapshot(), Optional.of(Map.of()), before).all();
  }

  @Test
  void aMemberKeepsTheLaneOfItsPodUntilItIsRenamed() {
    Scene scene =
        Scene.wholeSetOf(1)
            .replicas(2)
            .pod(1)
            .member(Member.voter(1, HostPort.parse("192.0.2.1:30001")));
    scene.mongod(
        1,
        new Mongod.InSet(
            1,
            MemberState.SECONDARY,
            false,
            1,
            scene.config(),
            true,
            List.of(),
            Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL,
            true));

    assertThat(states(scene, Map.of())).containsOnlyKeys("mongo-0", "mongo-1", History.SET);
  }

  @Test
  void aPodThatHasLeftTheSourceRecordsNoOutageOfIt() {
    Scene scene = Scene.wholeSetOf(1).mongod(0, Scene.removedFrom(Scene.SET_ID));

    assertThat(
            states(scene, Map.of("mongo-0", LaneState.SECONDARY, "old:27017", LaneState.PRIMARY)))
        .containsEntry("old:27017", LaneState.UNKNOWN)
        .containsEntry(History.SET, LaneState.UNKNOWN);
  }
}
