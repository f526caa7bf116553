package io.setkeeper.status;

import static io.setkeeper.status.explain.Snapshots.host;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.status.explain.Snapshots;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The status of a set of three, whose sidecars have nothing to do. db-0 is the primary, and db-2 is
 * the member that differs.
 */
class AssessmentTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final MongoSet SET = Snapshots.set(3);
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

  @Test
  void nobodyWaitsForAPausedSet() {
    for (boolean isPaused : List.of(false, true)) {
      Snapshot look = Snapshots.of(isPaused, 3, List.of(host(0), host(1), host(2)));
      SetStatus status = Assessment.of(SET, look, List.of(), NOW, _ -> -1);

      assertThat(StatusSnapshot.blank("rs0").with(status).isSuspended()).isEqualTo(isPaused);
    }
  }

  private static List<Member> members(Third third) {
    return List.of(Member.voter(0, host(0)), Member.voter(1, host(1)), member(third));
  }

  private static SetStatus status(Third third) {
    List<Member> members = members(third);
    return status(
        third,
        Map.of(
            "db-0",
            mongod(0, members, third.state(), third.lagSeen()),
            "db-1",
            mongod(1, members, third.state(), third.lagSeen()),
            "db-2",
            mongod(2, members, third.state(), third.lag())));
  }

  private static SetStatus status(Third third, Map<String, Mongod> answers) {
    Snapshot look =
        new Snapshot(
            "db-0",
            new StatefulSetView.Known("shop", "db", 3, 0, false, true, AnnotationSpec.NONE),
            IntStream.range(0, 3).mapToObj(Snapshots::pod).toList(),
            List.of(),
            new PersistedState.Initiated("1", "65aa", 2).withOldestVersion(7),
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

  private static Mongod mongod(int self, List<Member> members, MemberState third, long lag) {
    List<PeerView> peers =
        List.of(
            PeerView.of(0, MemberState.PRIMARY, true, new OpTime(2, 1000, 1)),
            PeerView.of(1, MemberState.SECONDARY, true, new OpTime(2, 1000, 1)),
            PeerView.of(2, third, true, new OpTime(2, 1000 - lag, 1)));
    return Snapshots.inSet(self, members, peers);
  }

  private static PodInfo info(int ordinal, int ready) {
    PodInfo.Container mongo = new PodInfo.Container("mongo", OptionalLong.empty(), 0, "");
    PodInfo.Container keeper = new PodInfo.Container("keeper", OptionalLong.empty(), 0, "");
    return new PodInfo("db-" + ordinal, ready, "Running", List.of(mongo, keeper));
  }

  @Test
  void aMemberThatIsCutOffDoesNotMakeTheOthersLookDown() {
    for (AccessFailure access : List.of(AccessFailure.WRONG_CERTIFICATE, AccessFailure.NONE)) {
      SetStatus status = seenByTheThird(new Mongod.Unknown("no answer", false, access));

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
    Mongod own = Snapshots.inSet(2, members(WELL), peers);
    return status(WELL, Map.of("db-0", others, "db-1", others, "db-2", own));
  }

  @Test
  void aDeadPrimaryIsDownAlthoughTheOthersHaveNotNoticed() {
    SetStatus status = afterThePrimary(new Mongod.Unknown("connection refused", true));

    assertThat(status.issues()).containsExactly("db-0 is DOWN");
    assertThat(status.obstacle())
        .isEqualTo("Waiting for MongoDB to elect a primary (db-0 was primary, and is DOWN now)");
  }

  @Test
  void aSilentPrimaryIsUnknown() {
    SetStatus status = afterThePrimary(new Mongod.Unknown("no answer", false));

    assertThat(status.issues()).containsExactly("db-0 is UNKNOWN");
    assertThat(status.obstacle()).startsWith("Waiting for a primary to answer");
  }

  @Test
  void aPrimaryThatRejectsTheReaderStaysPrimary() {
    assertThat(
            afterThePrimary(new Mongod.Unknown("no", false, AccessFailure.WRONG_CREDENTIALS))
                .obstacle())
        .startsWith("db-0 is primary");
  }

  private static SetStatus afterThePrimary(Mongod first) {
    return status(
        WELL,
        Map.of(
            "db-0", first,
            "db-1", mongod(1, members(WELL), MemberState.SECONDARY, 0),
            "db-2", mongod(2, members(WELL), MemberState.SECONDARY, 0)));
  }

  @Test
  void aSetThatGetsAMemberIsChangingUnlessItIsPaused() {
    for (boolean isPaused : List.of(false, true)) {
      Snapshot look = Snapshots.of(isPaused, 4, List.of(host(0), host(1), host(2)));

      assertThat(Assessment.of(SET, look, List.of(), NOW, _ -> -1).isChanging())
          .isEqualTo(!isPaused);
    }
  }

  @Test
  void theInitialSyncOfANewMemberIsAChangeButThatOfAVoterIsNot() {
    List<Member> members =
        List.of(Member.voter(0, host(0)), Member.voter(1, host(1)), Member.newcomer(2, host(2)));
    Third syncing = new Third(MemberState.STARTUP2, 0, 0, 0, 1);
    Map<String, Mongod> answers = new HashMap<>();
    IntStream.range(0, 3)
        .forEach(id -> answers.put("db-" + id, mongod(id, members, syncing.state(), 0)));

    assertThat(status(syncing, answers).isChanging()).isTrue();
    assertThat(status(syncing).isChanging()).isFalse();
    answers.put("db-2", new Mongod.Unknown("connection refused", true));
    assertThat(status(syncing, answers).isChanging()).isFalse();

    Third stuck = new Third(MemberState.RECOVERING, 0, 0, 0, 1);
    IntStream.range(0, 3)
        .forEach(id -> answers.put("db-" + id, mongod(id, members, stuck.state(), 0)));
    assertThat(status(stuck, answers).isChanging()).isFalse();
  }

  @Test
  void aMemberThatLagsOrIsNoLongerReadyIsNoChange() {
    assertThat(status(new Third(MemberState.SECONDARY, 170, 170, 0, 2)).isChanging()).isFalse();
    assertThat(status(new Third(MemberState.SECONDARY, 0, 0, 0, 0)).isChanging()).isFalse();
  }
}
