package io.setkeeper.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SetRecord;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PodInfo;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The status of a set of three, whose sidecars have nothing to do. db-0 is the primary, and db-2 is
 * the member that differs.
 */
class AssessmentTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final MongoSet SET =
      new MongoSet(
          "shop",
          "db",
          "rs0",
          3,
          0,
          "db",
          "cluster.local",
          "mongo",
          27017,
          false,
          false,
          List.of());
  private static final AnnotationSpec NO_WISHES =
      new AnnotationSpec(
          false,
          OptionalInt.empty(),
          Map.of(),
          Optional.empty(),
          Optional.empty(),
          Set.of(),
          List.of());
  private static final Third WELL = new Third(MemberState.SECONDARY, 0, 0, 0, 2);

  /** The state of db-2. */
  private record Third(MemberState state, long lagSeen, long lag, long delay, int ready) {}

  @Test
  void aSetWithoutIssuesIsHealthy() {
    assertThat(status(WELL))
        .returns(true, SetStatus::healthy)
        .returns(List.of(), SetStatus::issues);
  }

  @Test
  void aMemberWhosePodIsNotReadyIsNamed() {
    assertThat(status(new Third(MemberState.SECONDARY, 0, 0, 0, 0)))
        .returns(true, SetStatus::whole)
        .returns(false, SetStatus::healthy)
        .returns(List.of("db-2 is not ready: 0/2 Running"), SetStatus::issues);
  }

  @Test
  void aMemberThatIsFarBehindIsNamed() {
    assertThat(status(new Third(MemberState.SECONDARY, 170, 170, 0, 2)))
        .returns(true, SetStatus::whole)
        .returns(false, SetStatus::healthy)
        .returns(List.of("db-2 is 170 s behind the primary"), SetStatus::issues);
  }

  @Test
  void aMemberThatLagsOnlyInThePrimarysViewHasCaughtUp() {
    SetStatus status = status(new Third(MemberState.SECONDARY, 170, 0, 0, 2));

    assertThat(status.healthy()).isTrue();
    assertThat(status.members().getLast().lagSeconds()).hasValue(0);
  }

  @Test
  void theDelayOfAMemberIsNotALag() {
    assertThat(status(new Third(MemberState.SECONDARY, 170, 170, 165, 2)).healthy()).isTrue();
  }

  @Test
  void aSyncingMemberIsNamed() {
    assertThat(status(new Third(MemberState.STARTUP2, 0, 0, 0, 2)))
        .returns(false, SetStatus::healthy)
        .returns(List.of("db-2 is syncing: its state is STARTUP2"), SetStatus::issues);
  }

  private static ReplicaSetConfig config(Third third) {
    return new ReplicaSetConfig(
        "rs0",
        new ConfigVersion(2, 7),
        List.of(Member.voter(0, host(0)), Member.voter(1, host(1)), member(third)),
        Optional.of("65aa"));
  }

  private static SetStatus status(Third third) {
    ReplicaSetConfig config = config(third);
    return status(
        third,
        Map.of(
            "db-0",
            mongod(0, config, third.state(), third.lagSeen()),
            "db-1",
            mongod(1, config, third.state(), third.lagSeen()),
            "db-2",
            mongod(2, config, third.state(), third.lag())));
  }

  private static SetStatus status(Third third, Map<String, Mongod> answers) {
    Snapshot look =
        new Snapshot(
            "db-0",
            new StatefulSetView.Known("shop", "db", 3, 0, false, true, NO_WISHES),
            IntStream.range(0, 3).mapToObj(AssessmentTest::pod).toList(),
            List.of(),
            new SetRecord.Initiated("1", "65aa", 2, Optional.empty(), List.of(), 7, Set.of()),
            new LeaseView.Held("db-0", NOW.minusSeconds(60)),
            answers);
    return Assessment.of(
        SET, look, List.of(info(0, 2), info(1, 2), info(2, third.ready())), NOW, _ -> -1);
  }

  /** A delayed member is never elected and is hidden from clients. */
  private static Member member(Third third) {
    double priority = third.delay() == 0 ? 1 : 0;
    return new Member(
        2, host(2), 1, priority, third.delay() > 0, third.delay(), false, false, Map.of());
  }

  private static Mongod mongod(int self, ReplicaSetConfig config, MemberState third, long lag) {
    List<PeerView> peers =
        List.of(
            PeerView.of(0, MemberState.PRIMARY, true, new OpTime(2, 1000, 1)),
            PeerView.of(1, MemberState.SECONDARY, true, new OpTime(2, 1000, 1)),
            PeerView.of(2, third, true, new OpTime(2, 1000 - lag, 1)));
    return new Mongod.InSet(
        self,
        peers.get(self).state(),
        self == 0,
        2,
        config,
        self == 0,
        peers,
        Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL,
        true);
  }

  private static HostPort host(int ordinal) {
    return HostPort.parse("db-%d.db.shop.svc.cluster.local:27017".formatted(ordinal));
  }

  private static Pod pod(int ordinal) {
    return new Pod(
        "db-" + ordinal,
        ordinal,
        "uid-" + ordinal,
        host(ordinal),
        Optional.of("10.0.0." + ordinal),
        true,
        Optional.empty(),
        Optional.empty());
  }

  private static PodInfo info(int ordinal, int ready) {
    PodInfo.Container mongo = new PodInfo.Container("mongo", OptionalLong.empty(), 0, "");
    PodInfo.Container keeper = new PodInfo.Container("keeper", OptionalLong.empty(), 0, "");
    return new PodInfo("db-" + ordinal, ready, "Running", List.of(mongo, keeper));
  }

  @Test
  void aMemberThatIsCutOffDoesNotMakeTheOthersLookDown() {
    for (String why : List.of("its certificate is not accepted (no path)", "no answer in time")) {
      SetStatus status = seenByTheThird(new Mongod.Unknown(why, false));

      assertThat(status.members())
          .extracting(SetStatus.MemberStatus::state)
          .containsExactly("UNKNOWN", "UNKNOWN", "SECONDARY");
      assertThat(status.obstacle()).contains("may be working").doesNotContain("recover");
    }
  }

  @Test
  void aMemberWhosePortIsClosedIsDown() {
    assertThat(seenByTheThird(new Mongod.Unknown("connection refused", true)).issues())
        .containsExactly("db-0 is DOWN", "db-1 is DOWN");
  }

  private static SetStatus seenByTheThird(Mongod others) {
    List<PeerView> peers =
        List.of(
            PeerView.of(0, MemberState.DOWN, false, OpTime.NONE),
            PeerView.of(1, MemberState.DOWN, false, OpTime.NONE),
            PeerView.of(2, MemberState.SECONDARY, true, new OpTime(2, 1000, 1)));
    Mongod own =
        new Mongod.InSet(
            2,
            MemberState.SECONDARY,
            false,
            2,
            config(WELL),
            false,
            peers,
            Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL,
            true);
    return status(WELL, Map.of("db-0", others, "db-1", others, "db-2", own));
  }
}
