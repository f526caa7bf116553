package io.setkeeper.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.join.Situation;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.observe.StandbyView;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.status.standby.StandbyStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class SideEffectsTest {
  private static final Duration HOUR = Duration.ofHours(1);

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final FakeSet set = new FakeSet(fixture, "db", 4);

  private void declare(int ordinal, String settings) {
    set.annotations().put(Annotations.MEMBER + ordinal, settings.replace('\'', '"'));
  }

  private void changeMember(int id, UnaryOperator<Member> change) {
    set.members = set.members.stream().map(it -> it.id() == id ? change.apply(it) : it).toList();
  }

  private void delayLastMember() {
    changeMember(3, it -> it.with(0, 0).withDelaySecs(3600));
    declare(3, "{'delay': 3600}");
  }

  private ObjectNode withReplicas(int replicas) {
    ObjectNode scaled = set.statefulSet.deepCopy();
    Json.with(scaled, "spec").put("replicas", replicas);
    return scaled;
  }

  private List<StepReason> scaledTo(int replicas, Situation situation) {
    return SideEffects.ofScaling(set.statefulSet, withReplicas(replicas), situation);
  }

  private List<StepReason> scaledTo(int replicas) {
    return scaledTo(replicas, new Situation.Alone());
  }

  private static Situation standby() {
    return Situation.of(
        new Join(Join.Phase.FOLLOW, List.of(), List.of(), Set.of()).withStandby(true));
  }

  private static Stream<StepReason.Code> codes(List<StepReason> notes) {
    return notes.stream().map(StepReason::code);
  }

  @Test
  void anOrdinarySetRestartsAndScalesWithoutANote() {
    set.withBackups();

    assertThat(SideEffects.ofRestarts(List.of(set.read()))).isEmpty();
    assertThat(SideEffects.ofNewCredentials(set.read())).isEmpty();
    assertThat(IntStream.of(0, 3, 4, 5).mapToObj(this::scaledTo)).allMatch(List::isEmpty);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {'delay': 60, 'hidden': true} | DELAYED
          {'votes': 0, 'hidden': true}  | HIDDEN
          {'votes': 0}                  | NON_VOTING
          {'arbiter': true}             | ARBITER
          """)
  void aSpecialMemberIsNamedIfItLeavesOrLosesItsSettings(String settings, SideEffectReason kind) {
    ObjectNode plain = withReplicas(4);
    declare(3, settings);

    assertThat(scaledTo(3)).containsExactly(SideEffectReason.MEMBER_LEAVES.with(kind.with("db-3")));
    assertThat(SideEffects.ofRestoredSet(set.statefulSet, plain))
        .containsExactly(SideEffectReason.MEMBER_NOT_RESTORED.with(kind.with("db-3")));
    assertThat(SideEffects.ofRestoredSet(set.statefulSet, withReplicas(4))).isEmpty();
  }

  @Test
  void aScaleDownToAHiddenMemberSaysThatWritesStop() {
    declare(0, "{'votes': 0, 'hidden': true}");

    assertThat(scaledTo(1)).containsExactly(SideEffectReason.NO_ELECTABLE_MEMBER.with());
    assertThat(scaledTo(2)).isEmpty();
  }

  @Test
  void aScaleDownToTwoVotersEndsTheBaseBackupsExceptOnAStandby() {
    assertThat(scaledTo(2)).isEmpty();

    set.withBackups();

    assertThat(scaledTo(2))
        .singleElement()
        .asString()
        .contains("BASE_BACKUPS_END", "--backup-pause-writes");
    assertThat(scaledTo(2, standby())).isEmpty();
  }

  @Test
  void aSiteThatStopsSaysWhatBecomesOfTheStandby() {
    assertThat(scaledTo(0, standby())).containsExactly(SideEffectReason.STANDBY_STOPS.with());
    assertThat(scaledTo(0, new Situation.ActiveSite(Optional.empty())))
        .containsExactly(SideEffectReason.ACTIVE_SITE_STOPS.with());
  }

  @Test
  void aNewOplogDoesNotCoverTheDeclaredRetention() {
    set.annotations().put(Annotations.OPLOG_RETENTION, "3d");
    StepReason note = SideEffectReason.RETENTION_RESTARTS.with(List.of("db-4"), Duration.ofDays(3));

    assertThat(scaledTo(5)).containsExactly(note);
    assertThat(SideEffects.ofLastOldVolumes(set.read(), List.of("db-4")))
        .containsExactly(SideEffectReason.STREAMS_END.with(), note);
  }

  @Test
  void aRestartForgetsARetentionThatMongodDoesNotStartWith() {
    set.annotations().put(Annotations.OPLOG_RETENTION, "3d");
    StepReason note = SideEffectReason.RETENTION_FORGOTTEN.with("--oplogMinRetentionHours=72");
    assertThat(SideEffects.ofRestarts(List.of(set.read()))).containsExactly(note);
    assertThat(scaledTo(0)).containsExactly(note);

    set.command("mongod --replSet rs0 --oplogMinRetentionHours=72");
    assertThat(SideEffects.ofRestarts(List.of(set.read()))).isEmpty();
  }

  @Test
  void besideAnArbiterOrADelayedVoterMajorityWritesWaitForARestart() {
    for (Member third :
        List.of(
            Member.arbiter(2, FakeSet.host(2)),
            Member.voter(2, FakeSet.host(2)).withDelaySecs(60))) {
      set.members = FakeSet.voters(3);
      changeMember(2, _ -> third);

      assertThat(SideEffects.ofRestarts(List.of(set.read())))
          .containsExactly(SideEffectReason.MAJORITY_WRITES_WAIT.with());
    }
  }

  @Test
  void aSetWithOneElectableMemberIsNotToldOfAnArbiter() {
    set.members = FakeSet.voters(3);
    changeMember(1, it -> it.withPriority(0));
    changeMember(2, it -> it.withPriority(0));

    assertThat(SideEffects.ofRestarts(List.of(set.read()))).isEmpty();
  }

  @Test
  void aDelayedMemberLosesItsPastDataWithItsVolumeAndNeedsTheOplogOfAnother() {
    delayLastMember();
    StepReason lost = SideEffectReason.PAST_DATA_LOST.with("db-3", HOUR);

    assertThat(SideEffects.ofNewVolumes(set.read(), List.of("db-3"))).contains(lost).hasSize(2);
    assertThat(SideEffects.ofNewVolumes(set.read(), List.of("db-1")))
        .containsExactly(
            SideEffectReason.STREAMS_ON_MEMBER.with(List.of("db-1")),
            SideEffectReason.DELAYED_NEEDS_OPLOG.with("db-3", HOUR));
    assertThat(SideEffects.ofRejoin(set.statefulSet)).contains(lost);
  }

  @Test
  void theLastOldVolumeTakesTheEntriesThatTheStandbyLacks() {
    ObservedSet seen = set.read();
    StandbyStatus standby =
        new StandbyStatus(
            SiteRole.ACTIVE,
            StandbyView.State.DISCONNECTED,
            OptionalLong.empty(),
            Optional.empty(),
            List.of(),
            List.of(StatusCode.STANDBY_DISCONNECTED.warning("", "")));
    SetStatus status = seen.status().withStandby(Optional.of(standby));
    ObservedSet behind =
        new ObservedSet(seen.statefulSet(), "mongo", seen.snapshot(), status, seen.podObjects());

    assertThat(codes(SideEffects.ofLastOldVolumes(behind, List.of("db-0"))))
        .contains(SideEffectReason.STANDBY_BEHIND);
  }

  @Test
  void anOplogOfMoreThanHalfTheNewVolumeIsNamedWithItsSetting() {
    set.command("mongod --replSet rs0 --oplogSize 6144");
    assertThat(onVolume("12Gi")).isEmpty();
    assertThat(onVolume("10Gi")).singleElement().asString().contains("6.0Gi", "--oplogSize");

    set.annotations().put(Annotations.OPLOG_SIZE, "8Gi");
    assertThat(onVolume("12Gi")).singleElement().asString().contains(Annotations.OPLOG_SIZE);
  }

  private List<StepReason> onVolume(String size) {
    return SideEffects.ofVolumeSize(
        set.statefulSet, PodTemplate.of(set.statefulSet), Quantity.parse(size).orElseThrow());
  }
}
