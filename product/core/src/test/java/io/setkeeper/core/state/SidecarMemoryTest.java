package io.setkeeper.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SidecarMemoryTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final SidecarMemory.SeenPrimary PRIMARY = new SidecarMemory.SeenPrimary(0, 4);

  private static Mongod.InSet seeing(MemberState state, boolean healthy) {
    return seeing(state, healthy, 4, 4);
  }

  private static Mongod.InSet seeing(
      MemberState state, boolean healthy, long term, long configTerm) {
    List<Member> members = List.of(Member.voter(0, HostPort.parse("mongo-0.mongo:27017")));
    return new Mongod.InSet(
        1,
        MemberState.SECONDARY,
        false,
        term,
        new ReplicaSetConfig("rs0", new ConfigVersion(configTerm, 1), members, Optional.empty()),
        false,
        List.of(PeerView.of(0, state, healthy, OpTime.NONE)),
        Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL,
        false);
  }

  private static SidecarMemory afterAPrimary() {
    return SidecarMemory.NONE.having(seeing(MemberState.PRIMARY, true), 4, NOW);
  }

  @Test
  void thePrimaryThatIsSeenIsRemembered() {
    assertThat(afterAPrimary().lastPrimary()).contains(PRIMARY);
  }

  @Test
  void itIsRememberedWhenItIsNotSeenAnyMore() {
    assertThat(afterAPrimary().having(seeing(MemberState.DOWN, false), 4, NOW).lastPrimary())
        .contains(PRIMARY);
  }

  @Test
  void theFirstLookWithoutAPrimaryIsRemembered() {
    SidecarMemory memory = afterAPrimary().having(seeing(MemberState.DOWN, false), 4, NOW);
    assertThat(memory.having(seeing(MemberState.DOWN, false), 4, NOW.plusSeconds(5)).vacancy())
        .contains(new SidecarMemory.Vacancy(4, NOW));
  }

  @Test
  void aLostElectionBeginsAnotherTermWithoutAPrimary() {
    SidecarMemory memory = afterAPrimary().having(seeing(MemberState.DOWN, false), 4, NOW);
    Instant later = NOW.plusSeconds(5);
    assertThat(memory.having(seeing(MemberState.DOWN, false), 5, later).vacancy())
        .contains(new SidecarMemory.Vacancy(5, later));
  }

  @Test
  void aPrimaryThatIsSeenAgainEndsThat() {
    SidecarMemory memory = afterAPrimary().having(seeing(MemberState.DOWN, false), 4, NOW);
    assertThat(memory.having(seeing(MemberState.PRIMARY, true), 4, NOW.plusSeconds(5)).vacancy())
        .isEmpty();
  }

  @Test
  void aPrimaryThatIsListedStillWhenTheNextTermIsToldIsNotThatTerms() {
    assertThat(
            afterAPrimary().having(seeing(MemberState.PRIMARY, true, 5, 4), 5, NOW).lastPrimary())
        .contains(PRIMARY);
  }

  @Test
  void onceAConfigOfTheNextTermIsThereItIs() {
    assertThat(
            afterAPrimary().having(seeing(MemberState.PRIMARY, true, 5, 5), 5, NOW).lastPrimary())
        .contains(new SidecarMemory.SeenPrimary(0, 5));
  }

  private static Snapshot withoutAnswers(StatefulSetView statefulSet) {
    return new Snapshot(
        "mongo-1",
        statefulSet,
        List.of(),
        List.of(),
        new PersistedState.Unknown("no answer"),
        new LeaseView.Free(),
        Map.of("mongo-1", new Mongod.Unknown("no answer", false)));
  }

  @Test
  void aMongodThatDoesNotAnswerChangesNoMemory() {
    Snapshot look = withoutAnswers(new StatefulSetView.Absent());
    assertThat(afterAPrimary().having(look, NOW)).isEqualTo(afterAPrimary());
  }

  @Test
  void sinceWhenTheStatefulSetCantBeReadIsRememberedUntilItCan() {
    Snapshot unread = withoutAnswers(new StatefulSetView.Unknown("no answer"));
    SidecarMemory first = SidecarMemory.NONE.having(unread, NOW);
    assertThat(first.having(unread, NOW.plusSeconds(5)).unreadSince()).contains(NOW);
    assertThat(first.having(withoutAnswers(new StatefulSetView.Absent()), NOW).unreadSince())
        .isEmpty();
  }

  @Test
  void theTermInWhichItStoodIsRemembered() {
    assertThat(afterAPrimary().havingRun(4).ranInTerm()).hasValue(4);
  }
}
