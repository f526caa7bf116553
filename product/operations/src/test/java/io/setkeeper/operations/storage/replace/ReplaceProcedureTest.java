package io.setkeeper.operations.storage.replace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.backup.SeedReport;
import io.setkeeper.core.diagnostic.DataFault;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.maintenance.MaintenanceReason;
import io.setkeeper.core.maintenance.MaintenanceState.RebuildStage;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.storage.ReplacePlanReason;
import io.setkeeper.core.plan.storage.ReplaceState.Stage;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.SideEffectReason;
import io.setkeeper.engine.SiteReason;
import io.setkeeper.engine.StatefulSetPatches;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.ToleranceReason;
import io.setkeeper.kubernetes.exit.ExitReason;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.ExpandedStorage;
import io.setkeeper.operations.storage.rescue.RescueOptions;
import io.setkeeper.operations.storage.rescue.RescueReason;
import io.setkeeper.operations.storage.rescue.RolledBackPod;
import io.setkeeper.operations.storage.rescue.VolumeRescue;
import io.setkeeper.operations.storage.resize.VolumeReason;
import io.setkeeper.status.MemberSync;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class ReplaceProcedureTest {
  private static final String MEMBER = "setkeeper.io/member-2";
  private static final StepResult DONE =
      new StepResult.Done(
          List.of(
              ReplaceReason.REPLACED.with("db-2"),
              ToleranceReason.NOW.with(ToleranceReason.TOLERATES.with(3, "1 member"))));
  private static final List<String> DELETIONS =
      List.of(
          "DELETE " + DeadNodeSet.PVC + " {\"preconditions\":{\"uid\":\"old-claim\"}}",
          "DELETE " + DeadNodeSet.POD + " {\"preconditions\":{\"uid\":\"pod-2\"}}",
          "DELETE "
              + DeadNodeSet.POD
              + " {\"preconditions\":{\"uid\":\"pod-2\"},\"gracePeriodSeconds\":0}");

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final DeadNodeSet set = new DeadNodeSet(fixture);
  private final StatefulSetPatches patches = fixture.patches();
  @TempDir private Path directory = Path.of("");
  private boolean discardsUnsaved;
  private boolean wantsInitialSync;
  private Instant now = Instant.parse(DeadNodeSet.DEADLINE);

  @Test
  void changeStreamsAreNamedInThePlanAndBeforeTheFirstChange() {
    StepReason note = SideEffectReason.STREAMS_ON_MEMBER.with(List.of("db-2"));

    assertThat(operation().plan().notes()).contains(note);
    assertThat(((StepResult.Begun) operation().step()).notes()).contains(note);
  }

  @Test
  void theMemberOfADeadNodeGetsANewVolumeAndItsSettingsBack() {
    set.annotations.put(MEMBER, "{\"priority\":2}");

    assertThat(run(false)).endsWith(DONE);

    assertThat(fixture.requests("DELETE")).isEqualTo(DELETIONS);
    assertThat(set.annotations).isEqualTo(Json.object().put(MEMBER, "{\"priority\":2}"));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5})
  void anInterruptedReplacementResumesAndDeletesNothingTwice(int steps) {
    try (Operation first = operation()) {
      for (int i = 0; i < steps; i++) {
        assertThat(first.step()).isNotEqualTo(DONE);
      }
    }

    assertThat(run(false)).endsWith(DONE);
    assertThat(fixture.requests("DELETE")).isEqualTo(DELETIONS);
  }

  @Test
  void thePlanNamesTheStepsAndChangesNothing() {
    try (Operation operation = operation()) {
      assertThat(operation.plan().steps())
          .extracting(Plan.Step::what)
          .containsExactly(
              VolumeReason.TAKE_VOTE.with("db-2"),
              VolumeReason.RENEW.with("db-2"),
              ReplaceReason.FORCE_DELETE.with("db-2", "c"),
              VolumeReason.RETURN_VOTE.with("db-2"));
    }
    assertThat(fixture.api().requests()).allMatch(request -> request.startsWith("GET"));
  }

  @Test
  void theTwoVotersThatAreLeftAreNamedInThePlanAndBeforeTheFirstStep() {
    StepReason note = ToleranceReason.UNTIL_SYNCED.with("db-2", ToleranceReason.TWO_VOTERS.with());
    try (Operation operation = operation()) {
      assertThat(operation.plan().notes()).contains(note);
      assertThat(((StepResult.Begun) operation.step()).notes()).contains(note);
    }
  }

  @Test
  void rollbackFilesOfAnyAgeAreSavedBeforeTheFirstStep() {
    RolledBackPod.run(set.pod(2), "mongo", directory);

    try (Operation operation = operation()) {
      assertThat(operation.step())
          .isInstanceOf(StepResult.Begun.class)
          .asString()
          .contains("SAVED");
    }
    assertThat(RolledBackPod.saved(directory, "db-2")).hasContent(RolledBackPod.DOCUMENT);
  }

  @Test
  void rollbackFilesOnADeadNodeAreDeletedOnlyOnRequest() {
    RolledBackPod.report(set.pod(2), directory);

    isRefused(RescueReason.NOT_SAVED);
    discardsUnsaved = true;
    assertThat(run(false)).endsWith(DONE).first().asString().contains("DISCARDED", "5 inserts");
  }

  @Test
  void aRollbackAfterTheVoteWasTakenKeepsTheVolumeUntilItsFilesAreSaved() {
    try (Operation operation = operation()) {
      operation.step();
      assertThat(operation.step()).isInstanceOf(StepResult.Applied.class);
      RolledBackPod.report(set.pod(2), directory);
      assertThat(operation.step()).asString().contains("Waiting", "NOT_SAVED");
      assertThat(fixture.requests("DELETE")).isEmpty();

      RolledBackPod.run(set.pod(2), "mongo", directory);
      assertThat(ProcedureFixture.results(operation)).endsWith(DONE);
    }
    assertThat(RolledBackPod.saved(directory, "db-2")).exists();
  }

  @Test
  void aRebuildNeverDeletesRollbackFiles() {
    RolledBackPod.run(set.pod(2), "mongo", directory);

    assertThat(ProcedureFixture.results(rebuild("pod-2")))
        .singleElement()
        .asString()
        .contains("Blocked", "UNATTENDED");
  }

  @Test
  void whatTheNewPvcWillLackIsPrintedAsAPatch() {
    try (Operation operation = operation()) {
      assertThat(operation.plan().notes().toString()).doesNotContain("ATTRIBUTES_LOST");
      var pvc = fixture.objects().get(DeadNodeSet.PVC);
      Json.with(pvc, "spec").put("volumeAttributesClassName", "fast");
      Json.with(pvc, "metadata", "labels").put("backup", "daily");

      assertThat(operation.plan().notes().toString())
          .contains("\"volumeAttributesClassName\":\"fast\"", "{\"backup\":\"daily\"}");
    }
  }

  @Test
  void aMemberThatDoesNotAnswerMayHaveRollbackFiles() {
    try (Operation operation = operation()) {
      assertThat(operation.plan().notes()).contains(RescueReason.NOT_KNOWN.with("db-2"));
    }
  }

  @Test
  void aVolumeThatCanFollowItsPodIsDeletedOnlyOnRequest() {
    fixture.api().with(DeadNodeSet.VOLUME, "{\"spec\": {\"csi\": {}}}");

    isRefused(ReplaceReason.VOLUME_CAN_FOLLOW);
    assertThat(run(true)).endsWith(DONE);
  }

  @Test
  void aVolumeOfAZoneIsKeptAlsoBeforeKubernetesNoticesTheDeadNode() {
    fixture.api().with(DeadNodeSet.VOLUME, DeadNodeSet.volume("topology.kubernetes.io/zone"));
    fixture.api().with(DeadNodeSet.NODE, DeadNodeSet.node("True"));

    isRefused(ReplaceReason.VOLUME_CAN_FOLLOW);
  }

  @Test
  void aVolumeWithAnUnknownAffinityIsNotTakenForLocal() {
    fixture.api().with(DeadNodeSet.VOLUME, DeadNodeSet.volume("example.org/rack"));

    isRefused(ReplaceReason.VOLUME_UNKNOWN);
  }

  @Test
  void aVolumeStaysIfItsStorageClassIsGone() {
    set.useStorageClass("removed");

    isRefused(VolumeReason.UNKNOWN_CLASS);
  }

  @Test
  void aPodOfAnUnknownNodeIsForcedOnlyAfterItsGracePeriod() {
    fixture.api().forbidding(DeadNodeSet.NODE, "no").forbidding(DeadNodeSet.VOLUME, "no");
    isRefused(ReplaceReason.VOLUME_UNKNOWN);
    assertThat(run(true))
        .endsWith(new StepResult.Waiting(ReplacePlanReason.OLD_POD_ENDING.with("db-2")));

    now = now.plusSeconds(31);
    assertThat(run(true)).endsWith(DONE);
  }

  @Test
  void withoutTheRightToReadNodesThePodsStatusShowsTheDeadNode() {
    fixture.api().forbidding(DeadNodeSet.NODE, "no");
    String status =
        """
        {"conditions": [{"type": "ContainersReady", "status": "True"},
          {"type": "Ready", "status": "False", "lastTransitionTime": "2026-12-31T23:00:00Z"}]}
        """;
    set.pod(2).set("status", Json.parse(status));

    assertThat(run(false)).endsWith(DONE);
  }

  @Test
  void aPodThatKubernetesWouldNotCreateAgainStays() {
    set.pod(1).remove("status");

    isRefused(ReplaceReason.LOWER_POD_NOT_READY);
  }

  @Test
  void aClaimTemplateThatIsTooSmallIsRefused() {
    set.bytes = 9L << 30;

    isRefused(ReplaceReason.TEMPLATE_TOO_SMALL);
  }

  @Test
  void aFullQuotaIsFoundBeforeTheVoteIsTaken() {
    fixture.api().forbidding("POST " + DeadNodeSet.PVCS, "exceeded quota: storage");

    isRefused(VolumeReason.QUOTA_EXCEEDED);
  }

  @Test
  void aVoteThatSomebodyGivesBackStopsTheCommand() {
    try (Operation operation = operation()) {
      operation.step();
      operation.step();
      set.annotations.remove(MEMBER);

      assertThat(operation.step())
          .isEqualTo(new StepResult.Blocked(OperationReason.TAKEN_BACK.with(), true, List.of()));
    }
    assertThat(fixture.requests("DELETE")).isEmpty();
  }

  @Test
  void aVoteThatIsGivenBackBetweenTheReadAndTheDeletionKeepsTheVolume() {
    ReplaceProcedure procedure = procedure(false);
    procedure.step(set.read());
    ObservedSet beforeTheReset = set.read();
    patches.annotate(beforeTheReset, AnnotationPatch.remove(MEMBER));

    assertThatThrownBy(() -> procedure.step(beforeTheReset))
        .isInstanceOfSatisfying(ApiException.class, it -> assertThat(it.isConflict()).isTrue());
    assertThat(fixture.requests("DELETE")).isEmpty();
  }

  @Test
  void aRebuildWithACondemnedPvcCanNoLongerBeCancelled() {
    fixture.api().forbidding("DELETE " + DeadNodeSet.PVC, "not yet");
    ReplaceProcedure rebuild = rebuild("pod-2");
    rebuild.step(set.read());
    assertThatThrownBy(() -> rebuild.step(set.read())).isInstanceOf(ApiException.class);
    set.annotations.remove(MEMBER);

    List<JsonNode> pvcs = List.of(fixture.objects().get(DeadNodeSet.PVC));
    assertThat(new RebuildAnnotations(set.read(), 2).stage(pvcs))
        .isEqualTo(RebuildStage.VOLUME_DELETED);
    assertThat(MemberObjects.among(set.read(), 2, pvcs).stage()).isEqualTo(Stage.BEGUN);
  }

  @Test
  void theVoteIsNotReturnedWhileAnotherCommandMayDeleteTheNewPvc() {
    set.annotations
        .put(Annotations.HELD_MEMBER + 2, "none")
        .put(Annotations.REPLACED_MEMBER + 2, "an-earlier-claim")
        .put(Annotations.CONDEMNED_PVCS + 2, "old-claim");

    List<JsonNode> pvcs = List.of(fixture.objects().get(DeadNodeSet.PVC));
    assertThat(MemberObjects.among(set.read(), 2, pvcs).stage()).isEqualTo(Stage.BEGUN);
  }

  @Test
  void aMemberThatAnInterruptedResizeHasLeftWithoutItsVoteGetsItBack() {
    set.annotations.put(MEMBER, "{\"votes\":0}").put("resize.setkeeper.io/former-member-2", "none");

    assertThat(run(false)).endsWith(DONE);
    assertThat(set.annotations).isEmpty();
  }

  @Test
  void theNewVolumeGetsTheSizeToWhichMaintenanceHasExpandedTheOthers() {
    set.bytes = 20L << 30;
    set.annotations.put(ExpandedStorage.KEY, "data=35Gi");
    List<String> requests = new CopyOnWriteArrayList<>();
    fixture.api().reacting((request, body) -> requests.add(request + body));

    assertThat(run(false)).endsWith(DONE);

    assertThat(requests)
        .filteredOn(it -> it.startsWith("PATCH " + DeadNodeSet.PVC) && !it.contains("dryRun=All"))
        .singleElement()
        .asString()
        .contains("35Gi");
  }

  @ParameterizedTest
  @CsvSource({
    "35Gi, the storageclass must support resize, CANT_EXPAND",
    "50Gi, exceeded quota, QUOTA_EXCEEDED"
  })
  void aVolumeStaysIfItsSuccessorCouldNotBeExpanded(String size, String refusal, String code) {
    set.annotations.put(ExpandedStorage.KEY, "data=" + size);
    fixture.api().forbidding("PATCH " + DeadNodeSet.PVC, refusal);

    assertThat(run(false)).singleElement().asString().contains(code);
    assertThat(fixture.requests("DELETE")).isEmpty();
  }

  @Test
  void anAutomaticRebuildChangesNothingWithTheEvidenceOfAnEarlierPod() {
    assertThat(ProcedureFixture.results(rebuild("earlier")))
        .endsWith(new StepResult.Waiting(MaintenanceReason.NO_EVIDENCE.with("db-2")));
    assertThat(fixture.api().requests()).noneMatch(it -> it.matches("(PATCH|DELETE) .*"));
  }

  @Test
  void anAutomaticRebuildLeavesThePodOfASilentNodeToAPerson() {
    assertThat(ProcedureFixture.results(rebuild("pod-2")))
        .endsWith(new StepResult.Waiting(ReplaceReason.NOT_FORCED.with("db-2")));
    assertThat(new RebuildAnnotations(set.read(), 2).stage(List.of()))
        .isEqualTo(RebuildStage.VOLUME_DELETED);

    assertThat(run(false)).endsWith(DONE);

    assertThat(new RebuildAnnotations(set.read(), 2).begunAt()).contains(now);
    assertThat(set.annotations).hasSize(1);
  }

  @Test
  void aCancelledRebuildLeavesOnlyTheMembersOwnSettings() {
    set.annotations.put(MEMBER, "{\"priority\":2}");
    try (Operation operation = new Operation(() -> rebuild("pod-2"))) {
      operation.step();
      assertThat(operation.step()).isInstanceOf(StepResult.Applied.class);
    }

    patches.annotate(set.read(), new RebuildAnnotations(set.read(), 2).cancelled());

    assertThat(set.annotations).isEqualTo(Json.object().put(MEMBER, "{\"priority\":2}"));
  }

  private ReplaceProcedure rebuild(String faultyPod) {
    DataFault fault = new DataFault("db-2", faultyPod, DataFault.Kind.DAMAGED, "it is damaged");
    set.problems =
        List.of(ExitReason.DAMAGED_DATA.error("pod/db-2", "", "").untilSolved().withFault(fault));
    return new ReplaceProcedure(
        set,
        patches,
        () -> now,
        new ReplaceRequest(2, false, true, false),
        rescue(RescueOptions.UNATTENDED),
        true);
  }

  private void isRefused(StepReason.Code code) {
    assertThat(run(false))
        .singleElement()
        .isInstanceOfSatisfying(
            StepResult.Blocked.class, it -> assertThat(it.why().code()).isEqualTo(code));
    assertThat(fixture.api().requests()).noneMatch(it -> it.matches("(PATCH|DELETE) .*"));
  }

  private List<StepResult> run(boolean discardsVolume) {
    return ProcedureFixture.results(procedure(discardsVolume));
  }

  private VolumeRescue rescue(RescueOptions options) {
    return new VolumeRescue(fixture.kube(), "shop", true, options);
  }

  private Operation operation() {
    return new Operation(() -> procedure(false));
  }

  private ReplaceProcedure procedure(boolean discardsVolume) {
    return new ReplaceProcedure(
        set,
        patches,
        () -> now,
        new ReplaceRequest(2, discardsVolume, false, wantsInitialSync),
        rescue(RescueOptions.savingTo(directory, discardsUnsaved)),
        true);
  }

  @Test
  void aStandbyReplacesAMemberUnderTheActiveSitesPrimary() {
    set.set.asStandby();
    assertThat(run(false).getLast()).isInstanceOf(StepResult.Done.class);
    assertThat(fixture.requests("DELETE")).isEqualTo(DELETIONS);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aStandbyThatLosesTheActiveSiteKeepsItsVolumes(int stepsBefore) {
    set.set.asStandby();
    try (Operation operation = operation()) {
      for (int i = 0; i < 5; i++) {
        set.set.otherSite = i < stepsBefore ? MemberState.PRIMARY : MemberState.DOWN;
        assertThat(operation.step()).isNotEqualTo(DONE);
      }
    }
    assertThat(fixture.requests("DELETE")).isEmpty();
  }

  @Test
  void thePlanOfAStandbyThatLosesTheActiveSiteHasAnObstacle() {
    set.set.asStandby();
    set.set.otherSite = MemberState.DOWN;
    try (Operation operation = operation()) {
      assertThat(operation.plan().obstacles()).startsWith(SiteReason.DISCONNECTED.with());
    }
  }

  @Test
  void aSyncingStandbyDoesNotHoldUpTheActiveSite() {
    set.set.site = Optional.of(SiteRole.ACTIVE);
    set.set.otherSite = MemberState.STARTUP2;
    assertThat(run(false)).endsWith(DONE);
  }

  @Test
  void theStepsOfAStandbyMentionNoVote() {
    set.set.asStandby();
    try (Operation operation = operation()) {
      assertThat(operation.plan().steps())
          .extracting(Plan.Step::what)
          .startsWith(VolumeReason.MARK.with("db-2"))
          .endsWith(VolumeReason.UNMARK.with("db-2"));
    }
    assertThat(run(false))
        .contains(
            new StepResult.Applied(VolumeReason.MARKING.with("db-2")),
            new StepResult.Applied(VolumeReason.UNMARKING.with("db-2")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"|2", "0,12|0,12,2", "1, 2|1, 2", "all|all"})
  void aRequestedInitialSyncOutlastsAnInterruptionAndLeavesTheUsersList(
      @Nullable String own, String meanwhile) {
    if (own != null) {
      set.annotations.put(Annotations.INITIAL_SYNC, own);
    }
    var before = set.annotations.deepCopy();
    wantsInitialSync = true;
    try (Operation first = operation()) {
      first.step();
      first.step();
    }
    wantsInitialSync = false;
    List<String> atDeletion = listsAtDeletion();

    assertThat(run(false)).endsWith(DONE);
    assertThat(atDeletion).containsExactly(meanwhile);
    assertThat(set.annotations).isEqualTo(before);
  }

  @Test
  void anInitialSyncCanBeRequestedOnResuming() {
    try (Operation first = operation()) {
      first.step();
      first.step();
    }
    wantsInitialSync = true;
    List<String> atDeletion = listsAtDeletion();

    assertThat(run(false)).endsWith(DONE);
    assertThat(atDeletion).containsExactly("2");
    assertThat(set.annotations).isEmpty();
  }

  private List<String> listsAtDeletion() {
    List<String> lists = new CopyOnWriteArrayList<>();
    fixture
        .objects()
        .after(
            "DELETE " + DeadNodeSet.PVC,
            _ -> lists.add(Json.text(set.annotations, Annotations.INITIAL_SYNC)));
    return lists;
  }

  private void hasAShortOplogAndBackups(int ageSeconds, String fault) {
    set.oplog = Duration.ofSeconds(20);
    set.set
        .statefulSet
        .withArray("/spec/template/spec/initContainers")
        .addObject()
        .put("name", "seed");
    Json.with(set.pod(0), "metadata", "annotations")
        .put(
            Annotations.BACKUP_REPORT,
"""
{"at": 1, "windows": [{"from": 1, "to": %d}], "trouble": "", "proof": {"ended": 1, "seconds": 1, "fault": "%s"},
 "recovery": {"seconds": 100, "withoutOplog": 90, "measured": true}}
"""
                .formatted(now.getEpochSecond() - ageSeconds, fault));
  }

  @ParameterizedTest
  @CsvSource({"''", "'the data is identical, but a restore needs more space'"})
  void aShortOplogRefusesOnlyAnInitialSync(String fault) {
    hasAShortOplogAndBackups(5, fault);
    try (Operation operation = operation()) {
      assertThat(operation.plan().obstacles()).isEmpty();
      assertThat(operation.plan().steps())
          .extracting(Plan.Step::what)
          .contains(VolumeReason.RENEW_BY_SEED.with("db-2", Duration.ofSeconds(40)));
    }
    wantsInitialSync = true;
    isRefused(VolumeReason.OPLOG_TOO_SHORT);
  }

  @ParameterizedTest
  @CsvSource({
    "3600, '', 1000, 0, SEED_NO_BACKUP",
    "5, differs, 1000, 0, SEED_TEST_FAILED",
    "5, '', 255, 0, SEED_TOO_SMALL",
    "5, '', 1000, 2, SEED_EXCLUDED"
  })
  void thePlanSaysWhyAMemberWillNotBeSeeded(
      int age, String fault, long megabytes, String excluded, VolumeReason why) {
    hasAShortOplogAndBackups(age, fault);
    set.bytes = megabytes * 1_000_000;
    set.annotations.put(Annotations.INITIAL_SYNC, excluded);
    try (Operation operation = operation()) {
      assertThat(operation.plan().notes()).anyMatch(it -> it.code() == why);
    }
    isRefused(VolumeReason.OPLOG_TOO_SHORT);
  }

  @Test
  void noTimeoutAppliesWhileTheMemberIsSeeded() {
    MemberSync sync = new MemberSync("db-2", new SeedReport(SeedReport.Phase.RUNNING, "fetching"));
    set.syncs = List.of(sync);
    assertThat(run(false))
        .endsWith(new StepResult.Waiting(VolumeReason.SEEDING.with(sync.text()), true));

    set.syncs = List.of();
    assertThat(run(false)).endsWith(DONE);
  }
}
