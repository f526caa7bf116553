package io.setkeeper.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemberStatesTest {
  private static final ReplicaSetConfig CONFIG =
      new ReplicaSetConfig(
          "rs0",
          new ConfigVersion(1, 4),
          List.of(
              Member.voter(0, pod(0).host()), Member.voter(1, HostPort.parse("192.0.2.1:30001"))),
          Optional.of("set"));

  private static Pod pod(int ordinal) {
    String name = "mongo-" + ordinal;
    return new Pod(
        name,
        ordinal,
        name,
        new HostPort(name + ".mongo", 27017),
        Optional.empty(),
        true,
        Optional.empty(),
        Optional.empty());
  }

  private static Mongod member(int id, MemberState state) {
    return new Mongod.InSet(
        id,
        state,
        state == MemberState.PRIMARY,
        1,
        CONFIG,
        true,
        List.of(
            PeerView.of(0, MemberState.PRIMARY, true, OpTime.NONE),
            PeerView.of(1, MemberState.SECONDARY, true, OpTime.NONE)),
        Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL,
        true);
  }

  private static Map<String, LaneState> states(
      Map<String, Mongod> mongods, Map<String, LaneState> before) {
    return new MemberStates(snapshot(mongods), Optional.of(Map.of()), before).all();
  }

  private static Snapshot snapshot(Map<String, Mongod> mongods) {
    return new Snapshot(
        "mongo-0",
        new StatefulSetView.Known(
            "default", "mongo", mongods.size(), 0, false, true, AnnotationSpec.NONE),
        IntStream.range(0, mongods.size()).mapToObj(MemberStatesTest::pod).toList(),
        List.of(),
        new PersistedState.Initiated("1", "set", 1),
        new LeaseView.Unknown("not read"),
        mongods);
  }

  @Test
  void aMemberKeepsTheLaneOfItsPodUntilItIsRenamed() {
    Map<String, Mongod> mongods =
        Map.of(
            "mongo-0", member(0, MemberState.PRIMARY), "mongo-1", member(1, MemberState.SECONDARY));

    assertThat(states(mongods, Map.of())).containsOnlyKeys("mongo-0", "mongo-1", History.SET);
  }

  @Test
  void aPodThatHasLeftTheSourceRecordsNoOutageOfIt() {
    Mongod removed = new Mongod.Removed(Optional.of(CONFIG.withMembers(List.of())), OpTime.NONE);

    assertThat(
            states(
                Map.of("mongo-0", removed),
                Map.of("mongo-0", LaneState.SECONDARY, "old:27017", LaneState.PRIMARY)))
        .containsEntry("old:27017", LaneState.UNKNOWN)
        .containsEntry(History.SET, LaneState.UNKNOWN);
  }

  @Test
  void aNewPodOfAStandbyRecordsNoOutageOfTheActiveSite() {
    Mongod withoutConfig = new Mongod.Removed(Optional.empty(), OpTime.NONE);
    Join standby =
        new Join(Join.Phase.FOLLOW, List.of(HostPort.parse("active:27017")), List.of(), Set.of(1))
            .withStandby(true);
    Snapshot snapshot =
        snapshot(Map.of("mongo-0", withoutConfig, "mongo-1", member(1, MemberState.SECONDARY)))
            .withRecord(new PersistedState.Initiated("1", "set", 1).with(standby));

    assertThat(
            new MemberStates(snapshot, Optional.of(Map.of("mongo-1", "secondary")), Map.of()).all())
        .containsEntry("mongo-1", LaneState.SECONDARY)
        .containsEntry(History.SET, LaneState.UNKNOWN);
  }
}
