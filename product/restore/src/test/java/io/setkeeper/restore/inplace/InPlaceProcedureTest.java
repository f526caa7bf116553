package io.setkeeper.restore.inplace;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.restore.InPlacePhase;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.SideEffectReason;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.restore.Requests;
import io.setkeeper.restore.common.LiveSource;
import io.setkeeper.restore.common.RestoreResources;
import io.setkeeper.restore.common.RestoringPod;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import io.setkeeper.restore.inplace.InPlaceState.Volume;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** An in-place restore of three members in the zones a, b and c, on the fake API server. */
class InPlaceProcedureTest {
  private static final String SET =
      """
      {'spec': {'replicas': 3, 'serviceName': 'db', 'selector': {'matchLabels': {'app': 'db'}},
        'volumeClaimTemplates': [{'metadata': {'name': 'data'}, 'spec': {}}],
        'template': {'metadata': {'labels': {'app': 'db'}}, 'spec': {'containers': [
          {'name': 'mongo', 'image': 'mongo', 'command': ['mongod', '--replSet', 'rs0'],
           'resources': {'requests': {'cpu': '500m'}, 'limits': {'memory': '8Gi'}},
           'envFrom': [{'secretRef': {'name': 'keys'}}],
           'volumeMounts': [{'name': 'data', 'mountPath': '/data/db'}]},
          {'name': 'backup', 'image': 'mongo', 'command': ['java'],
           'resources': {'requests': {'cpu': '50m'}, 'limits': {'memory': '1Gi'}},
           'env': [{'name': 'SETKEEPER_BACKUP_OF', 'value': 'shop/db'}]}]}}}}\
      """;
  private static final String READY =
      "'status': {'conditions': [{'type': 'Ready', 'status': 'True'}]}";
  private static final String NO_ROOM =
      "'conditions': [{'type': 'PodScheduled', 'status': 'False', 'message': '3 Insufficient cpu'}]";
  private static final Kind PVC = Kind.PERSISTENT_VOLUME_CLAIM;
  private static final Kind PV = Kind.PERSISTENT_VOLUME;
  private static final Instant TIME = Instant.ofEpochSecond(1500);

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final MongoDeployment deployment;
  private final InPlaceClient client;
  private Instant now = TIME.plusSeconds(3600);
  private boolean anyNode;
  @AutoClose private Operation command = new Operation(this::procedure);
  private final RestoreResources resources = new RestoreResources(fixture.kube(), () -> now);

  InPlaceProcedureTest() {
    fixture.create(Kind.STATEFUL_SET, "shop", "db", SET);
    fixture.create(Kind.SECRET, "shop", "keys", "{}");
    for (int i = 0; i < 3; i++) {
      char zone = "abc".charAt(i);
      fixture.create(
          Kind.NODE,
          "",
          "node-" + zone,
          "{'metadata': {'labels': {'zone': '%s'}}, %s}".formatted(zone, READY));
      fixture.create(
          PVC,
          "shop",
          "data-db-" + i,
          "{'metadata': {'annotations': {'volume.kubernetes.io/storage-provisioner': 'disks'}}}");
      provision("data-db-" + i, "old-" + i, zone);
    }
    fixture
        .api()
        .with(
            "POST /apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
            "{\"status\": {\"allowed\": true}}");
    deployment =
        new MongoDeployment.ReplicaSet(
            fixture.kube(), fixture.runtime(), MongoSet.in(fixture.kube(), "shop").getFirst());
    client =
        new InPlaceClient(
            deployment,
            LiveSource.of(deployment, new Environment(Map.of()), InstantSource.system(), _ -> {}));
  }

  @Test
  void aConfirmedRestoreNamesChangeStreamsAndADelayedMemberBeforeItBegins() {
    Json.with(get(Kind.STATEFUL_SET, "db"), "metadata", "annotations")
        .put(Annotations.MEMBER + 2, "{\"delay\": 3600}");

    assertThat(((StepResult.Begun) command.step()).notes())
        .map(StepReason::code)
        .contains(InPlaceReason.CHANGE_STREAMS, SideEffectReason.PAST_DATA_LOST);
  }

  @Test
  void eachNewVolumeIsProvisionedInItsMembersZone() {
    run();

    assertThat(selectedNodes()).containsExactly("node-a", "node-b", "node-c");
  }

  @Test
  void aStaticVolumeAndOneWithoutAUsableNodeAreLeftToTheScheduler() {
    Json.with(get(PVC, "data-db-0"), "metadata").remove("annotations");
    cordon("node-b");

    run();

    assertThat(selectedNodes()).containsExactly("node-c");
  }

  @Test
  void withoutPermissionForNodesAReadyMembersNodeIsChosenAndTheSwitchBegins() {
    fixture.api().forbidding("list nodes");
    memberOn("node-b");

    run();

    assertThat(selectedNodes()).containsExactly("node-b");
    assertSwitches(stage("abc"));
  }

  @Test
  void anAbortDeletesThePlacedPvcs() {
    List<String> before = fixture.api().stored();
    run();

    assertThat(IntStream.range(0, 10).anyMatch(_ -> command.abort())).isTrue();
    assertThat(fixture.api().stored()).isEqualTo(before);
  }

  @Test
  void volumesInOtherZonesNeedAnotherConfirmation() {
    assertThat(stage("aac"))
        .isInstanceOfSatisfying(
            StepResult.Done.class,
            it ->
                assertThat(it.summary())
                    .contains(InPlaceReason.MOVED.with("data-db-1", List.of("b"), List.of("a"))));
    assertThat(state().phase()).isEqualTo(InPlacePhase.READY);
  }

  @Test
  void membersThatExchangeTheirZonesNeedNone() {
    assertSwitches(stage("bac"));
  }

  @Test
  void anyNodeLeavesThePlacesToTheScheduler() {
    anyNode = true;
    run();

    assertThat(selectedNodes()).isEmpty();
    assertSwitches(stage("aaa"));
  }

  @Test
  void theSwitchIsRefusedUnlessAMajorityCanStart() {
    cordon("node-a");
    assertRefused(InPlaceReason.NO_NODES.with(List.of("db-0"), "restored"));

    Json.with(get(Kind.STATEFUL_SET, "db"), "spec").put("podManagementPolicy", "Parallel");
    assertSwitches(run());
  }

  @Test
  void aZoneWithoutNodesIsLeftToTheAutoscaler() {
    fixture.kube().delete(Ref.to(Kind.NODE, "", "node-a"));

    assertSwitches(stage("abc"));
  }

  @Test
  void theSwitchIsRefusedWhileAMemberIsOnADeadNode() {
    memberOn("node-b");
    get(Kind.NODE, "node-b").withObject("/status/conditions/0").put("status", "Unknown");

    assertRefused(InPlaceReason.NODE_DOWN.with("db-1", "node-b"));
  }

  @Test
  void theSwitchIsRefusedIfASecretOfThePodsIsKnownToBeMissing() {
    Ref secret = Ref.to(Kind.SECRET, "shop", "keys");
    fixture.kube().delete(secret);
    assertRefused(InPlaceReason.MISSING_OBJECTS.with(List.of(secret)));

    fixture.api().forbidding("get secrets");
    assertSwitches(run());
  }

  @Test
  void aRestoredVolumeInheritsTheAttributesOfItsMember() {
    ObjectNode pvc = get(PVC, "data-db-1");
    Json.with(pvc, "metadata", "labels").put("backup", "daily");
    Json.with(pvc, "metadata", "annotations").put("iops", "9000").put(Annotations.ROLLBACKS, "{}");
    Json.with(get(PV, "old-1"), "spec")
        .put("persistentVolumeReclaimPolicy", "Retain")
        .put("volumeAttributesClassName", "fast");

    switchToPvcsOfTheTemplate();
    var _ = command.step();

    assertThat(state().volumesOf(Side.RESTORED))
        .map(Volume::reclaimPolicy)
        .containsExactly("Delete", "Retain", "Delete");
    JsonNode restored = get(PVC, "data-db-1");
    assertThat(Meta.labels(restored)).isEqualTo(Map.of("app", "db", "backup", "daily"));
    assertThat(Fields.strings(restored, "metadata", "annotations"))
        .isEqualTo(Map.of("iops", "9000"));
    assertThat(Json.text(restored, "spec", "volumeAttributesClassName")).isEqualTo("fast");
  }

  @Test
  void theSummaryNamesRejectedAttributesAndChangeStreams() {
    switchToPvcsOfTheTemplate();
    fixture.api().forbidding("patch persistentvolumeclaims");
    assertThat(command.step()).isInstanceOf(StepResult.Waiting.class);

    save(state().in(InPlacePhase.SWITCHED));

    assertThat(((StepResult.Done) command.step()).summary())
        .map(StepReason::code)
        .contains(InPlaceReason.ATTRIBUTES_REJECTED, InPlaceReason.TOKENS_MAY_RESUME);
  }

  @Test
  void theOplogsAreRestartedWhenAllMembersHaveStoppedAndThePodsGoBeforeTheSwitchContinues() {
    stopWithPreparedOplogs();
    long stopped = Instant.now().getEpochSecond();

    assertThat(restartOplogs()).isInstanceOf(StepResult.Running.class);
    assertThat(oplogStarts()).hasSize(3).containsOnly(oplogStarts().getFirst());
    assertThat(oplogStarts().getFirst())
        .as("by the API server's clock, although the command's is slow")
        .isGreaterThan(stopped);
    IntStream.range(0, 3).forEach(it -> oplogPod(it, 0));
    var _ = restartOplogs();

    assertThat(client.oplogs().progress()).isEqualTo(SwitchOplogs.Progress.DONE);
    assertThat(oplogStarts()).isEmpty();
    assertThat(state().phase()).isEqualTo(InPlacePhase.STOPPING);
  }

  @Test
  void onlyTheOplogOfTheFirstMemberHoldsUpTheSwitch() {
    stopWithPreparedOplogs();
    var _ = restartOplogs();
    IntStream.range(0, 3).forEach(it -> oplogPod(it, 1));

    assertThat(((StepResult.Blocked) restartOplogs()).why().code())
        .isEqualTo(InPlaceReason.OPLOG_NOT_RESTARTED);

    assertThat(oplogStarts()).as("for a corrected template").isEmpty();

    oplogPod(0, 0);
    assertThat(((StepResult.Applied) command.step()).what().code())
        .isEqualTo(InPlaceReason.OPLOG_PODS_CREATED);
    assertThat(((StepResult.Applied) command.step()).what().code())
        .isEqualTo(InPlaceReason.MEMBER_LEFT_BEHIND);
  }

  @Test
  void afterAReversalTheOplogsGetALaterTimeAndHalfRestartedOnesNeverStart() {
    stopWithPreparedOplogs();
    var _ = restartOplogs();
    long earlier = oplogStarts().getFirst();

    reverse(InPlacePhase.RESERVING);
    assertThat(run()).isEqualTo(StepResult.Blocked.refused(InPlaceReason.BACK_UNFINISHED.with()));

    reverse(InPlacePhase.STOPPING);
    assertSwitches(run());
    var _ = restartOplogs();
    assertThat(oplogStarts()).hasSize(3).allMatch(it -> it > earlier);
  }

  @Test
  void aFailedLockOfRevokedUsersStopsTheSwitchUnlessTheUserAcceptsIt() {
    assertSwitches(stage("abc"));
    InPlaceState ready = state().towards(Side.PREVIOUS, Epoch.NONE).in(InPlacePhase.READY);
    client.keep(
        new SwitchUsers(
            List.of(
                new SwitchUsers.Part(
                    Side.RESTORED,
                    "db",
                    "",
                    List.of("leaked"),
                    "",
                    SwitchUsers.Progress.LOCKING))));
    save(ready);
    IntStream.range(0, 3).forEach(it -> switchPod("lock", it, 1));
    command.close();
    command = new Operation(this::procedure);

    assertThat(((StepResult.Blocked) run()).why().code()).isEqualTo(InPlaceReason.LOCKING_FAILED);
    assertThat(state().phase()).isEqualTo(InPlacePhase.READY);
    assertThat(fixture.kube().list(Kind.STATEFUL_SET, "shop"))
        .map(Json::name)
        .containsExactly("db");

    command.close();
    command =
        new Operation(() -> {
          InPlaceProcedure procedure = procedure();
          procedure.lockAfterStart();
          return procedure;
        });
    var _ = run();
    var _ = state();
    assertThat(client.users().part(Side.RESTORED, "db").progress())
        .isEqualTo(SwitchUsers.Progress.FAILED);
  }

  private void reverse(InPlacePhase phase) {
    InPlaceState state = state();
    client.keep(client.oplogs().reversed());
    save(state.towards(Side.PREVIOUS, Epoch.NONE).in(phase));
    command.close();
    command = new Operation(this::procedure);
  }

  /** The members' PVCs are behind the fence, and no pod is left. */
  private void stopWithPreparedOplogs() {
    assertSwitches(stage("abc"));
    InPlaceState state = state();
    client.keep(SwitchOplogs.staged(List.of("db"), Map.of(), TIME.getEpochSecond()));
    save(state);
    Json.with(get(Kind.STATEFUL_SET, "db"), "spec").put("replicas", 0);
    for (int i = 0; i < 3; i++) {
      ObjectNode metadata = Json.with(get(PVC, "data-db-" + i), "metadata");
      metadata.put("deletionTimestamp", now.toString());
      metadata.putArray("finalizers").add("setkeeper.io/in-place-restore");
    }
  }

  /** Runs the command until it waits, or has removed the pods. */
  private StepResult restartOplogs() {
    StepResult result;
    do {
      result = command.step();
    } while (result instanceof StepResult.Applied it
        && it.what().code() != InPlaceReason.STAGING_REMOVED);
    var _ = state();
    return result;
  }

  private List<Long> oplogStarts() {
    return fixture.kube().list(Kind.STATEFUL_SET, "shop").stream()
        .flatMap(it -> it.findParents("value").stream())
        .filter(it -> Json.text(it, "name").equals(RestoreProtocol.OPLOG_START))
        .map(it -> Long.valueOf(Json.text(it, "value")))
        .toList();
  }

  private void oplogPod(int ordinal, int exitCode) {
    switchPod("oplog", ordinal, exitCode);
  }

  private void switchPod(String purpose, int ordinal, int exitCode) {
    fixture.create(
        Kind.POD,
        "shop",
        "setkeeper-%s-%s-0-%d-0".formatted(purpose, state().id(), ordinal),
        "{'status': {%s}}".formatted(container("'terminated': {'exitCode': " + exitCode + "}")));
  }

  @Test
  void anUnreachableRepositoryNamesTheLabelToAdmit() {
    run();
    stagingPod(0, container("'terminated': {'exitCode': 1, 'message': 'dial tcp: i/o timeout'}"));

    assertThat(InPlaceProcedure.wording(deployment).refusal((StepResult.Blocked) run()).remedy())
        .contains(Labels.STAGING);
    assertThat(staging().podLabels()).containsKey(Labels.STAGING);
  }

  @Test
  void podsWithoutRoomShrinkFirstAndRunningOnesOnlyIfThatDoesNotHelp() {
    run();
    assertResources("{'requests': {'cpu': '500m', 'memory': '8Gi'}, 'limits': {'memory': '8Gi'}}");
    stagingPod(0, container("'running': {}"));
    stagingPod(1, NO_ROOM);

    assertThat(shrinkAfterWaiting()).isPresent();
    assertResources("{'requests': {'cpu': '50m'}, 'limits': {'memory': '1Gi'}}");
    assertThat(pods()).map(Json::name).containsExactly(staging().name() + "-0");

    assertThat(shrinkAfterWaiting()).isPresent();
    assertThat(pods()).isEmpty();
    assertThat(shrinkAfterWaiting()).isEmpty();
  }

  @Test
  void podsThatMayNotShrinkKeepWaiting() {
    run();
    stagingPod(0, NO_ROOM);
    fixture.api().forbidding("patch statefulsets");

    assertThat(shrinkAfterWaiting()).isEmpty();
    assertThat(pods()).hasSize(1);
  }

  private Optional<StepReason> shrinkAfterWaiting() {
    String name = staging().name();
    List<Ref> sets = List.of(Ref.to(Kind.STATEFUL_SET, "shop", name));
    List<RestoringPod> pods =
        Stream.of("-0", "-1").map(it -> RestoringPod.among(pods(), name + it)).toList();
    assertThat(resources.shrinkIfStuck(sets, pods)).isEmpty();
    now = now.plus(RestoreResources.PATIENCE);
    return resources.shrinkIfStuck(sets, pods);
  }

  private void assertResources(String expected) {
    assertThat(staging().templateTree().findValues("resources"))
        .hasSize(2)
        .containsOnly(Json.parse(expected.replace("'", "\"")));
  }

  private InPlaceProcedure procedure() {
    Clock clock = Clock.fixed(now, ZoneOffset.UTC);
    return new InPlaceProcedure(
        deployment,
        LiveSource.of(deployment, new Environment(Map.of()), clock, _ -> {}),
        _ -> MongodAccess.OPEN,
        new InPlaceRequest.Forward(Optional.of(Requests.of(TIME, false, Optional.empty())), true),
        anyNode,
        clock);
  }

  /** Runs the command until it waits, exits or begins the switch. */
  private StepResult run() {
    StepResult result;
    do {
      result = command.step();
    } while (result instanceof StepResult.Begun
        || (result instanceof StepResult.Applied it
            && it.what().code() != InPlaceReason.SWITCHING));
    return result;
  }

  /** Lets the staging pods finish with volumes in these zones. */
  private StepResult stage(String zones) {
    run();
    StatefulSetObject staging = staging();
    for (int i = 0; i < 3; i++) {
      String pvc = "data-" + staging.name() + "-" + i;
      fixture.create(PVC, "shop", pvc, "{}");
      staging.selector().forEach(Json.with(get(PVC, pvc), "metadata", "labels")::put);
      provision(pvc, "new-" + i, zones.charAt(i));
      stagingPod(i, container("'terminated': {'exitCode': 0}"));
    }
    return run();
  }

  /** Skips the steps that {@code VolumeSwitchTest} covers. */
  private void switchToPvcsOfTheTemplate() {
    assertSwitches(stage("abc"));
    assertThat(command.step()).isEqualTo(new StepResult.Applied(InPlaceReason.RECORDED.with()));
    fixture.create(PVC, "shop", "data-db-1", "{'spec': {'volumeName': 'new-1'}}");
    save(state().withGoalActive().in(InPlacePhase.STARTING));
  }

  private void save(InPlaceState state) {
    var _ = client.perform(InPlaceStep.saving(state, InPlaceReason.RECORDED.with()));
  }

  private void assertSwitches(StepResult result) {
    assertThat(state().phase()).as("after %s", result).isEqualTo(InPlacePhase.STOPPING);
  }

  private void assertRefused(StepReason why) {
    assertThat(stage("abc")).isEqualTo(StepResult.Blocked.unhealthy(why));
    assertThat(state().phase()).isEqualTo(InPlacePhase.READY);
  }

  private void provision(String pvc, String volume, char zone) {
    Json.with(get(PVC, pvc), "spec").put("volumeName", volume);
    fixture.create(
        PV,
        "",
        volume,
        """
        {'spec': {'claimRef': {'uid': '%s'}, 'persistentVolumeReclaimPolicy': 'Delete',
          'nodeAffinity': {'required': {'nodeSelectorTerms': [
            {'matchExpressions': [{'key': 'zone', 'operator': 'In', 'values': ['%s']}]}]}}}}\
        """
            .formatted(Json.uid(get(PVC, pvc)), zone));
  }

  private void memberOn(String node) {
    fixture.create(
        Kind.POD, "shop", "db-1", "{'spec': {'nodeName': '%s'}, %s}".formatted(node, READY));
  }

  private void cordon(String node) {
    Json.with(get(Kind.NODE, node), "spec").put("unschedulable", true);
  }

  private static String container(String state) {
    return "'initContainerStatuses': [{'name': 'restore', 'state': {%s}}]".formatted(state);
  }

  private void stagingPod(int ordinal, String status) {
    StatefulSetObject staging = staging();
    fixture.create(
        Kind.POD,
        "shop",
        staging.name() + "-" + ordinal,
        "{'metadata': {'annotations': %s}, 'status': {%s}}"
            .formatted(staging.templateTree().at("/metadata/annotations"), status));
  }

  private List<JsonNode> pods() {
    return fixture.kube().list(Kind.POD, "shop");
  }

  private List<String> selectedNodes() {
    return fixture.kube().list(PVC, "shop").stream()
        .filter(state()::owns)
        .map(it -> Meta.annotation(it, WellKnownKeys.SELECTED_NODE))
        .toList();
  }

  private StatefulSetObject staging() {
    return new StatefulSetObject(get(Kind.STATEFUL_SET, "db-restore-" + state().id()));
  }

  private InPlaceState state() {
    return client.state().orElseThrow();
  }

  private ObjectNode get(Kind kind, String name) {
    return fixture.objects().get(Ref.to(kind, "shop", name).path());
  }
}
