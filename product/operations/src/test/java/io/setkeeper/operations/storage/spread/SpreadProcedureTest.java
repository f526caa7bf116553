package io.setkeeper.operations.storage.spread;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.plan.OperationMarks;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.spread.Move;
import io.setkeeper.core.plan.spread.SpreadPlanReason;
import io.setkeeper.core.quorum.SinglePoint;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.ToleranceReason;
import io.setkeeper.engine.progress.ProgressReason;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.operations.inventory.OperationInventory;
import io.setkeeper.operations.storage.replace.MemberObjects;
import io.setkeeper.operations.storage.replace.MemberReader;
import io.setkeeper.operations.storage.rescue.RescueOptions;
import io.setkeeper.operations.storage.rescue.RescueReason;
import io.setkeeper.operations.storage.rescue.RolledBackPod;
import io.setkeeper.operations.storage.rescue.VolumeRescue;
import io.setkeeper.operations.storage.resize.PvcDeletion;
import io.setkeeper.operations.storage.resize.VoteHold;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class SpreadProcedureTest {
  private static final String RECORD = "status.maintain.setkeeper.io/move-2";
  private static final StepResult DONE =
      new StepResult.Done(
          List.of(
              ToleranceReason.NOW.with(
                  ToleranceReason.ZONES_UNKNOWN.with(
                      ToleranceReason.TOLERATES.with(3, "1 member"),
                      List.of("db-0", "db-1", "db-2")))));

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final CrowdedSet set = new CrowdedSet(fixture);
  @TempDir private Path directory = Path.of("");
  private boolean isAutomatic;

  @Test
  void aMemberWithALocalVolumeIsReplacedAndNothingStaysBehind() {
    assertThat(run()).endsWith(DONE);

    assertThat(deleted()).containsExactly("data-db-2", "db-2");
    assertThat(set.placeholders()).isEmpty();
    assertThat(set.set.annotations()).isEmpty();
  }

  @Test
  void aVolumeThatCanFollowItsPodIsKept() {
    fixture.api().with(CrowdedSet.VOLUME, "{\"spec\": {\"csi\": {}}}");

    assertThat(run()).endsWith(DONE);

    assertThat(deleted()).containsExactly("db-2");
    assertThat(set.created.getLast().findValuesAsString("claimName")).containsExactly("data-db-2");
  }

  @Test
  void aVolumeThatCanReachNoNodeWithRoomIsReplaced() {
    fixture.api().with(CrowdedSet.VOLUME, "{\"spec\": {\"csi\": {}}}");
    set.hasRoom = trial -> !Json.has(trial, "spec", "volumes");

    assertThat(run()).endsWith(DONE);

    assertThat(deleted()).containsExactly("data-db-2", "db-2");
  }

  @Test
  void withoutRoomNothingIsDeletedAndTheSchedulersReasonIsGiven() {
    set.hasRoom = _ -> false;

    assertThat(obstacle())
        .isEqualTo(
            SpreadReason.NO_ROOM.with(
                "db-2",
                "1 node",
                "nodes",
                List.of("a", "b"),
                "0/3 nodes are available: 1 Insufficient memory"));
  }

  @Test
  void aClassThatChoosesThePlaceOfAVolumeItselfIsRefused() {
    fixture.api().with(CrowdedSet.CLASS, "{\"volumeBindingMode\": \"Immediate\"}");

    assertThat(obstacle().code()).isEqualTo(SpreadReason.BINDS_AT_ONCE);
  }

  @Test
  void withoutPermissionToReadTheStorageOnlyAPvcThatWaitedForItsPodIsReplaced() {
    fixture.api().forbidding(CrowdedSet.CLASS, "no").forbidding(CrowdedSet.VOLUME, "no");
    assertThat(obstacle().code()).isEqualTo(SpreadReason.VOLUME_UNKNOWN);

    Json.with(fixture.objects().get(CrowdedSet.PVC), "metadata", "annotations")
        .put(WellKnownKeys.SELECTED_NODE, "b");
    assertThat(run()).endsWith(DONE);
  }

  @Test
  void theTrialPodMayGoOnlyWhereAStaticVolumeIsAvailableAndTheMembersMayRun() {
    fixture
        .api()
        .with(
            CrowdedSet.CLASS,
            """
            {"metadata": {"name": "local"}, "provisioner": "kubernetes.io/no-provisioner",
             "volumeBindingMode": "WaitForFirstConsumer"}
            """);
    assertThat(obstacle().code()).isEqualTo(SpreadReason.NO_FREE_VOLUME);

    String term = "{'nodeSelectorTerms': [{'matchExpressions': [{'key': '%s'}]}]}";
    fixture.create(
        Kind.PERSISTENT_VOLUME,
        "",
        "free",
        "{'status': {'phase': 'Available'}, 'spec': {'storageClassName': 'local', 'capacity': {'storage': '10Gi'}, 'nodeAffinity': {'required': %s}}}"
            .formatted(term.formatted("disk")));
    set.set
        .statefulSet
        .withObject("/spec/template/spec/affinity/nodeAffinity")
        .set(
            "requiredDuringSchedulingIgnoredDuringExecution",
            Json.parse(term.formatted("pool").replace('\'', '"')));
    Json.with(set.set.pod(2), "metadata").put("uid", "old-pod");

    assertThat(run()).endsWith(DONE);
    assertThat(set.created.getLast().findValue("matchExpressions").findValuesAsString("key"))
        .containsExactly("pool", "disk");
  }

  @Test
  void thePlaceholdersRepelOnlyTheMovedMemberAndHaveNothingOfAMember() {
    run();

    assertThat(set.created)
        .extracting(it -> Json.name(it) + " " + Json.text(it, "spec", "nodeName"))
        .containsExactly("db-spread-2 a", "db-spread-3 b", "db-spread-0 ");
    assertThat(set.created.getFirst().findValues("matchLabels"))
        .map(JsonNode::toString)
        .containsExactly(
            "{\"statefulset.kubernetes.io/pod-name\":\"db-2\"}",
            "{\"spread.setkeeper.io/trial-of\":\"db\"}");
    assertThat(set.created)
        .allSatisfy(it -> {
          assertThat(Meta.labels(it)).doesNotContainKey("app");
          assertThat(set.read().view().owns(it)).isFalse();
          assertThat(it.toString())
              .contains("\"automountServiceAccountToken\":false", "\"activeDeadlineSeconds\":900")
              .doesNotContain("volumeMounts", "mongod");
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
  void anInterruptedMoveResumesAndDeletesNothingTwice(int steps) {
    interruptAfter(steps);

    assertThat(run()).endsWith(DONE);

    assertThat(deleted()).containsExactly("data-db-2", "db-2");
    assertThat(set.placeholders()).isEmpty();
    assertThat(set.set.annotations()).isEmpty();
  }

  @Test
  void aMoveThatResumesAfterItsRoomIsGoneGivesTheVoteBackAndDeletesNothing() {
    interruptOnceTheVoteIsHeld();
    set.now = set.now.plus(Duration.ofHours(1));
    set.hasRoom = _ -> false;

    assertThat(obstacle().code()).isEqualTo(SpreadReason.NO_ROOM);
    assertThat(set.set.annotations()).isEmpty();
  }

  @Test
  void anUnfinishedMoveIsListedAndAlertedWithTheCommandThatResumesIt() {
    interruptOnceTheVoteIsHeld();

    assertThat(OperationInventory.of(set.read(), List.of()))
        .singleElement()
        .satisfies(
            it -> assertThat(it.command()).contains(ProgressReason.COMMAND.with("spread", "")));
    assertThat(OperationMarks.alerting(Set.copyOf(set.set.annotations().propertyNames()), ""))
        .containsExactly("spread");
  }

  @Test
  void aMoveInTheFirstFormatIsRead() {
    set.set
        .annotations()
        .put(
            RECORD,
            """
            {"way": "POD", "kind": "ZONE", "ordinal": 2, "pod": "db-2", "podUid": "u", "avoided": {"x": "b"},
             "needed": 1, "begunAt": "2027-01-01T00:00:00Z", "automatic": true}
            """);

    Move move = new Move(Move.Way.POD, SinglePoint.Kind.ZONE, 2, "db-2", "u", Map.of("x", "b"), 1);
    assertThat(RecordedMove.of(set.read()))
        .contains(new RecordedMove(move, Instant.parse("2027-01-01T00:00:00Z"), true));

    set.set.annotations().put(RECORD, "{}");
    assertThat(obstacle()).isEqualTo(SpreadReason.RECORD_INVALID.with(RECORD));
  }

  @Test
  void afterAnAutomaticReplacementThatDidNotHelpNoRunMovesAnotherMember() {
    automate();
    set.successorsNode = "b";
    run();
    set.now = set.now.plus(Duration.ofDays(60));

    assertThat(run().getLast()).isInstanceOf(StepResult.Done.class).asString().contains("NO_MOVE");
    assertThat(deleted()).containsExactly("data-db-2", "db-2");
  }

  @Test
  void anAutomaticMoveIsCancelledIfTheOwnerOptsOutBeforeTheVolumeIsDeleted() {
    automate();
    interruptOnceTheVoteIsHeld();
    set.set.annotations().remove(MaintenanceAnnotations.SPREAD);

    try (Operation operation = operation()) {
      var _ = operation.step();
      assertThat(operation.step())
          .isEqualTo(new StepResult.Applied(SpreadReason.CANCELLED.with("db-2")));
      assertThat(operation.abort()).isTrue();
    }
    assertThat(deleted()).isEmpty();
    assertThat(set.placeholders()).isEmpty();
    assertThat(set.set.annotations().propertyNames())
        .containsExactly("status.maintain.setkeeper.io/moved-at-2");
  }

  @Test
  void theCronJobLeavesThePlaceholdersOfAPersonAlone() {
    interruptAfter(4);
    automate();

    try (Operation operation = operation()) {
      var _ = operation.step();
      assertThat(operation.step()).asString().contains("PERSON_SPREADS");
      assertThat(operation.abort()).isTrue();
    }
    assertThat(set.placeholders()).hasSize(3);
  }

  @Test
  void theMoveOfAMemberThatWasScaledDownIsStillFound() {
    interruptOnceTheVoteIsHeld();
    ObservedSet seen = set.read();
    Json.with(seen.statefulSet(), "spec").put("replicas", 2);

    assertThat(RecordedMove.of(seen).orElseThrow().ended(member(seen)).values())
        .containsEntry(RECORD, Optional.empty());
  }

  @Test
  void aCancelledMoveLeavesTheHoldOfAMemberWhosePvcIsCondemned() {
    interruptOnceTheVoteIsHeld();
    ObservedSet seen = set.read();
    RecordedMove recorded = RecordedMove.of(seen).orElseThrow();
    int ordinal = recorded.move().ordinal();
    assertThat(recorded.cancelled(member(seen)).values())
        .containsKey(Annotations.HELD_MEMBER + ordinal);

    fixture.patches().annotate(seen, VoteHold.condemning(seen, ordinal, member(seen).pvcs()));

    assertThat(recorded.cancelled(member(set.read())).values()).containsOnlyKeys(RECORD);
  }

  private MemberObjects member(ObservedSet seen) {
    return new MemberReader(fixture.kube(), "shop")
        .read(seen, RecordedMove.of(seen).orElseThrow().move().ordinal());
  }

  @Test
  void aLaterDeletionOfThePvcRemovesTheTrialPodThatWouldKeepIt() {
    fixture.api().with(CrowdedSet.VOLUME, "{\"spec\": {\"csi\": {}}}");
    interruptAfter(3);

    new PvcDeletion(fixture.kube(), "shop")
        .delete(List.of(fixture.objects().read(CrowdedSet.PVC)), "db-2");

    assertThat(set.placeholders()).map(Json::name).containsExactly("db-spread-2", "db-spread-3");
  }

  @Test
  void aPvcForOnePodFollowsItWithoutBeingNamedByTheTrialPod() {
    fixture.api().with(CrowdedSet.VOLUME, "{\"spec\": {\"csi\": {}}}");
    Json.with(fixture.objects().get(CrowdedSet.PVC), "spec")
        .putArray("accessModes")
        .add("ReadWriteOncePod");
    set.hasRoom = trial -> !Json.has(trial, "spec", "volumes");

    assertThat(run()).endsWith(DONE);

    assertThat(deleted()).containsExactly("db-2");
  }

  @Test
  void aMoveSavesRollbackFilesOrChangesNothing() {
    RolledBackPod.report(set.set.pod(2), directory);
    assertThat(obstacle().code()).isEqualTo(RescueReason.NOT_SAVED);
    assertThat(set.created).isEmpty();

    RolledBackPod.run(set.set.pod(2), "mongo", directory);
    assertThat(run()).endsWith(DONE).asString().contains("SAVED{");
    assertThat(RolledBackPod.saved(directory, "db-2")).hasContent(RolledBackPod.DOCUMENT);
  }

  @Test
  void anAutomaticMoveKeepsAVolumeWithRollbackFiles() {
    automate();
    RolledBackPod.run(set.set.pod(2), "mongo", directory);

    assertThat(run().getLast()).asString().contains("ROLLBACK_FILES");
    assertThat(deleted()).isEmpty();
  }

  @Test
  void thePlanNamesTheStepsAndChangesNothing() {
    try (Operation operation = operation()) {
      assertThat(operation.plan().steps())
          .extracting(it -> it.what().code().name())
          .containsExactly("FIND_ROOM", "TAKE_VOTE", "RENEW", "RETURN_VOTE");
    }
    assertThat(fixture.api().requests())
        .allMatch(it -> it.startsWith("GET") || it.contains("data-db-2-trial"));
  }

  @Test
  void onAFullNodeTheBlockerRequestsNothing() {
    set.admits = it -> it.at("/spec/containers/0/resources/requests/cpu").asString().equals("0");

    assertThat(run()).endsWith(DONE);
  }

  @Test
  void aNodeThatAdmitsNoBlockerHaltsTheMove() {
    set.admits = _ -> false;

    assertThat(run().getLast()).asString().contains(SpreadPlanReason.BLOCKER_FAILED.name());
    assertThat(deleted()).isEmpty();
  }

  @Test
  void aRejectedBlockerTriesTheOtherNodesOfItsZone() {
    String node =
        "{\"metadata\": {\"name\": \"%s\", \"labels\": {\"topology.kubernetes.io/zone\": \"%s\"}}}";
    fixture
        .api()
        .with(
            "GET /api/v1/nodes",
            "{\"items\": [%s, %s, %s]}"
                .formatted(
                    node.formatted("b", "x"), node.formatted("c", "y"), node.formatted("d", "x")));
    set.admits = _ -> false;
    Placeholders placeholders =
        new Placeholders(fixture.kube(), fixture.patches().statefulSet(), false);
    placeholders.createBlockers(
        set.read(),
        new Move(Move.Way.POD, SinglePoint.Kind.ZONE, 2, "db-2", "old-pod", Map.of("x", "b"), 1));
    Set<String> tried = new HashSet<>();

    List<Boolean> results =
        Stream.generate(() -> placeholders.retryBlockers(set.read(), tried)).limit(3).toList();

    assertThat(results).containsExactly(true, true, false);
    assertThat(set.created)
        .map(it -> Json.text(it, "spec", "nodeName"))
        .containsExactly("b", "b", "d");
  }

  @Test
  void onAutopilotEveryPlaceholderRequestsEnoughCpuForItsAntiAffinity() {
    set.set.annotations().put("autopilot.gke.io/warden-version", "3");

    assertThat(run()).endsWith(DONE);

    assertThat(set.created)
        .map(it -> it.at("/spec/containers/0/resources/requests/cpu").asString(""))
        .containsExactly("500m", "500m", "500m");
  }

  private void automate() {
    isAutomatic = true;
    set.set.annotations().put(MaintenanceAnnotations.SPREAD, "true");
  }

  private Operation operation() {
    return new Operation(() ->
        new SpreadProcedure(
            set,
            fixture.patches(),
            () -> set.now,
            isAutomatic,
            new VolumeRescue(
                fixture.kube(), "shop", true, RescueOptions.savingTo(directory, false))));
  }

  private List<StepResult> run() {
    return ProcedureFixture.results(operation());
  }

  private void interruptAfter(int steps) {
    try (Operation operation = operation()) {
      for (int i = 0; i < steps; i++) {
        assertThat(operation.step()).isNotEqualTo(DONE);
      }
    }
  }

  private void interruptOnceTheVoteIsHeld() {
    try (Operation operation = operation()) {
      while (!set.set.annotations().has("setkeeper.io/member-2")) {
        assertThat(operation.step())
            .isNotInstanceOfAny(StepResult.Done.class, StepResult.Blocked.class);
      }
    }
  }

  /** Why a run fails. It must not delete anything of a member, or leave a placeholder. */
  private StepReason obstacle() {
    StepResult last = run().getLast();
    assertThat(deleted()).isEmpty();
    assertThat(set.placeholders()).isEmpty();
    assertThat(last).isInstanceOf(StepResult.Blocked.class);
    return ((StepResult.Blocked) last).why();
  }

  private List<String> deleted() {
    return fixture.requests("DELETE").stream()
        .map(it -> it.split(" ", -1)[1].replaceFirst(".*/", ""))
        .filter(it -> !it.contains("-spread-"))
        .toList();
  }
}
