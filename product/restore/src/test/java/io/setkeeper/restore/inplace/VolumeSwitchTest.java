package io.setkeeper.restore.inplace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.restore.InPlacePhase;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.operations.storage.rescue.SpareVolume;
import io.setkeeper.restore.Requests;
import io.setkeeper.restore.common.RestoreTarget;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import io.setkeeper.testkit.Property;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

class VolumeSwitchTest {
  private static final InPlaceRequest FORWARD = new InPlaceRequest.Forward(Optional.empty(), true);
  private static final InPlaceRequest BACK = new InPlaceRequest.Back();
  private static final InPlaceRequest FINISH = new InPlaceRequest.Finish(false);
  private static final Kind PVC = Kind.PERSISTENT_VOLUME_CLAIM;

  private ModelCluster cluster = new ModelCluster(false);
  private Runnable betweenRequests = () -> cluster.runControllers();

  @ParameterizedTest
  @CsvSource({"false,RESTORED", "false,PREVIOUS", "true,RESTORED", "true,PREVIOUS"})
  void aSwitchThatIsKilledAfterAnyWriteAndThenScaledUpCanBeResumedOrReversed(
      boolean isSharded, Side end) {
    boolean isKilled = true;
    for (int writes = 2; isKilled; writes++) {
      cluster = new ModelCluster(isSharded);
      List<String> data = cluster.stored();

      isKilled = run(FORWARD, writes);
      cluster.applyManifests();
      cluster.settle();

      assertSwitchesTo(end, data);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"RESTORED", "PREVIOUS"})
  void theWayBackThatIsKilledAfterAnyWriteCanBeResumedOrReversed(Side end) {
    boolean isKilled = true;
    for (int writes = 1; isKilled; writes++) {
      cluster = new ModelCluster(false);
      List<String> data = cluster.stored();
      complete(FORWARD);

      isKilled = run(BACK, writes);
      cluster.settle();

      assertSwitchesTo(end, data);
    }
  }

  /** With one seed, each run repeats the previous one up to its kill, so no write is skipped. */
  @ParameterizedTest
  @CsvSource({"false,false", "true,true"})
  void eitherDirectionSurvivesAKillAfterAnyWriteWithControllersInASeededOrder(
      boolean isSharded, boolean isBack) {
    Property.sample(1, any -> killAfterEachWrite(isSharded, isBack, any.random().nextLong()));
  }

  private void killAfterEachWrite(boolean isSharded, boolean isBack, long seed) {
    boolean isKilled = true;
    for (int writes = isBack ? 1 : 2; isKilled; writes++) {
      cluster = new ModelCluster(isSharded);
      List<String> data = cluster.stored();
      if (isBack) {
        betweenRequests = cluster::runControllers;
        complete(FORWARD);
      }
      interleave(new Random(seed));

      isKilled = run(isBack ? BACK : FORWARD, writes);
      betweenRequests.run();

      assertSwitchesTo(writes % 2 == 0 ? Side.RESTORED : Side.PREVIOUS, data);
    }
  }

  @Test
  void repeatedReversalsWithSlowControllersAndArgoCdLoseNothing() {
    Property.sample(
        30,
        any -> {
          Random random = any.random();
          cluster = new ModelCluster(random.nextBoolean());
          List<String> data = cluster.stored();
          interleave(random);

          for (int i = 0; i < 5; i++) {
            run(i % 2 == 0 ? FORWARD : BACK, 2 + random.nextInt(70));
          }

          assertSwitchesTo(random.nextBoolean() ? Side.RESTORED : Side.PREVIOUS, data);
        });
  }

  @Test
  void finishKilledAfterAnyWriteDeletesOnlyTheVolumesThatAreNotInUse() {
    complete(FORWARD);

    run(FINISH, 1);
    assertRefused(BACK, InPlaceReason.BEING_DISCARDED);
    while (run(FINISH, 1)) {
      cluster.settle();
    }

    assertThat(cluster.stored()).containsExactly("restored", "restored", "restored");
    assertThat(cluster.all(PVC))
        .map(Json::name)
        .containsExactly("data-db-0", "data-db-1", "data-db-2");
  }

  @Test
  void rollbackFilesAreNamedWhileTheirVolumeIsSpare() {
    Json.with(cluster.get(Kind.POD, "db-1"), "metadata", "annotations")
        .put(
            Annotations.ROLLBACKS,
            """
            {"directory": "/data/db/rollback", "rollbacks": [{"at": "2020-01-01T00:00:00Z",
             "lastWrite": "2020-01-01T00:00:00Z", "inserts": 5, "hasFiles": true}]}
            """);

    complete(FORWARD);
    assertThat(spareVolumesWithRollbacks())
        .singleElement()
        .asString()
        .contains("pod=db-1,", "data-db-1-previous-" + ModelCluster.ID);

    complete(BACK);
    assertThat(spareVolumesWithRollbacks()).isEmpty();
  }

  private List<SpareVolume> spareVolumesWithRollbacks() {
    return new SpareVolumes(cluster.state.orElseThrow(), cluster.observe())
        .recorded().stream()
            .filter(it -> it.annotations().containsKey(Annotations.ROLLBACKS))
            .toList();
  }

  @Test
  void backBeforeTheSwitchDeletesTheStagingVolumesAndRestartsNoPod() {
    List<JsonNode> pods = cluster.observe().pods();

    complete(BACK);

    assertThat(cluster.stored()).hasSize(4).containsOnly("previous");
    assertThat(cluster.observe().pods()).isEqualTo(pods);
  }

  @Test
  void finishAndAbortAreRefusedDuringASwitch() {
    runUntil(InPlacePhase.BINDING);

    assertRefused(FINISH, InPlaceReason.SWITCH_UNFINISHED);
    assertRefused(new InPlaceRequest.Abort(), InPlaceReason.TOO_LATE_TO_ABORT);
  }

  @Test
  void backIsRefusedBeforeAnyPodStopsIfAKeptPvcWasDeleted() {
    complete(FORWARD);
    cluster.send(SwitchObjects.delete(cluster.get(PVC, "data-db-1-previous-" + ModelCluster.ID)));

    assertRefused(BACK, InPlaceReason.PREVIOUS_VOLUME_GONE);
    assertThat(cluster.running()).containsExactly("restored", "restored", "restored");
  }

  @Test
  void aMemberWhosePvcIsAlreadyTerminatingKeepsItsData() {
    cluster.send(SwitchObjects.delete(cluster.get(PVC, "data-db-1")));

    assertSwitchesTo(Side.RESTORED, cluster.stored());
    assertSwitchesTo(Side.PREVIOUS, cluster.stored());
  }

  @Test
  void theSwitchDoesNotBeginWhileAnotherPodHasAMembersPvc() {
    runUntil(InPlacePhase.READY);
    String spec =
        """
        {"volumes": [{"persistentVolumeClaim": {"claimName": "data-db-0"}}]}
        """;
    cluster.send(new Write.Create(Kind.POD, Meta.create("v1", "Pod", "shop", "dump")));
    cluster.get(Kind.POD, "dump").set("spec", Json.parse(spec));

    assertThat(next(FORWARD, cluster.state.orElseThrow(), cluster.observe()))
        .contains(new InPlaceStep(InPlaceReason.VOLUMES_MOUNTED.with(List.of("dump")), List.of()));
  }

  @ParameterizedTest
  @EnumSource(names = {"READY", "STOPPING"})
  void noPodStopsWhileASnapshotHoldsAPvc(InPlacePhase since) {
    runUntil(since);
    List<JsonNode> pods = cluster.observe().pods();
    String finalizer = "snapshot.storage.kubernetes.io/pvc-as-source-protection";
    cluster.get(PVC, "data-db-1").withArray("/metadata/finalizers").add(finalizer);

    assertThat(runUntilWaiting())
        .isEqualTo(
            InPlaceReason.PVCS_HELD.with(List.of("data-db-1 (finalizer " + finalizer + ")")));
    assertThat(cluster.observe().pods()).isEqualTo(pods);

    cluster
        .get(PVC, "data-db-1")
        .withArray("/metadata/finalizers")
        .removeIf(it -> it.asString().equals(finalizer));
    assertSwitchesTo(Side.RESTORED, cluster.stored());
  }

  @Test
  void anotherFinalizerIsNamedBeforeTheSwitchAndWhenItDelaysIt() {
    cluster.get(PVC, "data-db-1").withArray("/metadata/finalizers").add("example.org/keep");
    List<String> named = List.of("data-db-1 (finalizer example.org/keep)");

    assertThat(new VolumeSwitch(cluster.state.orElseThrow(), cluster.observe()).finalizerWarning())
        .contains(InPlaceReason.FINALIZERS.with(named));
    assertThat(runUntilWaiting()).isEqualTo(InPlaceReason.PVCS_PENDING.with(named));
  }

  @Test
  void backKeepsTheReclaimPolicyThatTheUserGaveAKeptVolume() {
    String name = SwitchObjects.volumeName(cluster.get(PVC, "data-db-0"));
    complete(FORWARD);
    cluster.send(
        SwitchObjects.setReclaimPolicy(cluster.observe().volume(name).orElseThrow(), "Retain"));

    complete(BACK);

    assertThat(SwitchObjects.reclaimPolicy(cluster.get(Kind.PERSISTENT_VOLUME, name)))
        .isEqualTo("Retain");
  }

  @Test
  void backToVolumesWithAnAttributesClassFreesOneNameAtATime() {
    switchFromVolumesWithAnAttributesClass();
    List<String> data = cluster.stored();
    assertThat(
            new VolumeAttributes(cluster.state.orElseThrow(), cluster.observe())
                .warnings(Side.PREVIOUS))
        .extracting(StepReason::code)
        .containsExactly(InPlaceReason.UNLIKE_TEMPLATE);
    betweenRequests =
        () -> {
          cluster.runControllers();
          assertThat(cluster.observe().memberPvcs()).hasSizeGreaterThanOrEqualTo(3);
        };

    assertSwitchesTo(Side.PREVIOUS, data);
  }

  @Test
  void aPvcFromTheTemplateThatCannotBindItsVolumeIsFencedBeforeItsPodStarts() {
    switchFromVolumesWithAnAttributesClass();
    while (cluster.observe().pvc("data-db-0").isPresent()) {
      assertThat(run(BACK, 1)).isTrue();
    }
    cluster.send(new Write.Create(PVC, Meta.create("v1", PVC.kind(), "shop", "data-db-0")));

    assertThat(
            new VolumeSwitch(cluster.state.orElseThrow(), cluster.observe())
                .next(InstantSource.system())
                .what())
        .isEqualTo(InPlaceReason.WRONG_VOLUME.with("data-db-0"));
    complete(BACK);
    assertThat(cluster.running()).containsExactly("previous", "previous", "previous");
  }

  private void switchFromVolumesWithAnAttributesClass() {
    cluster
        .observe()
        .memberPvcs()
        .map(it -> cluster.get(Kind.PERSISTENT_VOLUME, SwitchObjects.volumeName(it)))
        .forEach(it -> Json.with(it, "spec").put("volumeAttributesClassName", "fast"));
    complete(FORWARD);
  }

  @Test
  void aSetThatHasLostAllItsVolumesIsRestored() {
    cluster.send(new Write.Scale("db", 0));
    cluster.settle();

    assertSwitchesTo(Side.RESTORED, cluster.stored());
  }

  @Test
  void backIsRefusedIfTheSetHadNoVolumes() {
    cluster.send(new Write.Scale("db", 0));
    cluster.settle();
    cluster.observe().memberPvcs().forEach(it -> cluster.send(SwitchObjects.delete(it)));
    cluster.settle();
    complete(FORWARD);

    assertRefused(BACK, InPlaceReason.NO_PREVIOUS_VOLUMES);
    assertThat(cluster.running()).containsExactly("restored", "restored", "restored");
  }

  @Test
  void finishAfterBackNeedsAHealthySetOrAConfirmation() {
    complete(FORWARD);
    complete(BACK);
    InPlaceState state = cluster.state.orElseThrow();

    assertThat(InPlacePlan.needsHealth(FINISH, state)).isTrue();
    assertThat(InPlacePlan.needsHealth(new InPlaceRequest.Finish(true), state)).isFalse();
  }

  @Test
  void latestDoesNotConfirmAnEarlierStagingButResumesItsSwitch() {
    Optional<String> none = Optional.empty();
    InPlaceRequest latest =
        new InPlaceRequest.Forward(
            Optional.of(
                Requests.of(new RestoreTarget.Latest(), false, none, none, none, Optional.empty())),
            true);

    runUntil(InPlacePhase.READY);
    assertThat(InPlacePlan.hidesTime(latest, cluster.state.orElseThrow())).isTrue();
    assertThat(InPlacePlan.hidesTime(FORWARD, cluster.state.orElseThrow())).isFalse();

    runUntil(InPlacePhase.STOPPING);
    assertThat(InPlacePlan.hidesTime(latest, cluster.state.orElseThrow())).isFalse();
  }

  @Test
  void aVolumeThatTakesAMembersNameIsSetAside() {
    runUntil(InPlacePhase.BINDING);
    cluster.remove(PVC, "data-db-0");
    cluster.send(new Write.Create(PVC, Meta.create("v1", PVC.kind(), "shop", "data-db-0")));
    cluster.provision(cluster.get(PVC, "data-db-0"), "other");

    assertSwitchesTo(Side.RESTORED, cluster.stored());
  }

  @Test
  void theEpochRisesWithEachSwitchEvenIfNoMemberAnswers() {
    Epoch old = new Epoch(5, 9);
    Epoch staged = Epoch.forStaging(Optional.of(old), Instant.EPOCH);
    Epoch forward = Epoch.afterSwitch(Optional.of(old), cluster.state.orElseThrow());
    Epoch back =
        Epoch.afterSwitch(
            Optional.empty(),
            cluster.state.orElseThrow().towards(Side.RESTORED, staged).in(InPlacePhase.SWITCHED));

    assertThat(List.of(old, forward, staged, back))
        .map(Epoch::term)
        .isSorted()
        .doesNotHaveDuplicates();
    assertThat(List.of(old, forward, staged, back))
        .map(Epoch::version)
        .isSorted()
        .doesNotHaveDuplicates();
  }

  /** Lets slow controllers and Argo CD act between the requests. */
  private void interleave(Random random) {
    betweenRequests =
        () -> {
          if (random.nextInt(12) == 0) {
            cluster.applyManifests();
          }
          cluster.runControllers(random);
        };
  }

  private void assertSwitchesTo(Side side, List<String> data) {
    complete(side == Side.RESTORED ? FORWARD : BACK);
    ObservedRestore seen = cluster.observe();

    assertThat(cluster.stored()).isEqualTo(data);
    assertThat(cluster.running()).hasSize(3 + seen.routers().size()).containsOnly(side.word());
    assertThat(seen.volumes().values()).map(SwitchObjects::reclaimPolicy).containsOnly("Delete");
    assertThat(seen.pvcs())
        .hasSameSizeAs(data)
        .allMatch(it ->
            SwitchObjects.isIn("Bound", it)
                && !Json.terminating(it)
                && !SwitchObjects.hasFence(it));
    assertThat(seen.memberPvcs())
        .hasSize((int) data.stream().filter(side.word()::equals).count())
        .map(Meta::labels)
        .containsOnly(Map.of("app", "db"));
    assertThat(seen.stateMaps().values())
        .map(it -> Json.text(it, "data", "highestId"))
        .containsOnly(side == Side.PREVIOUS ? "7" : "");
  }

  private void assertRefused(InPlaceRequest request, InPlaceReason why) {
    assertThatThrownBy(() -> complete(request))
        .isInstanceOf(BlockedException.class)
        .hasMessageStartingWith(why.name());
  }

  private void complete(InPlaceRequest request) {
    run(request, Integer.MAX_VALUE);
    cluster.settle();
  }

  private StepReason runUntilWaiting() {
    while (true) {
      cluster.settle();
      InPlaceStep step =
          next(FORWARD, cluster.state.orElseThrow(), cluster.observe()).orElseThrow();
      if (step.writes().isEmpty()) {
        return step.what();
      }
      step.writes().forEach(cluster::send);
    }
  }

  private void runUntil(InPlacePhase phase) {
    while (cluster.state.orElseThrow().phase() != phase) {
      assertThat(run(FORWARD, 1)).isTrue();
    }
  }

  /** Runs a command, and returns whether it was killed after this number of writes. */
  private boolean run(InPlaceRequest request, int writes) {
    int left = writes;
    for (int steps = 0; steps < 2000; steps++) {
      Optional<InPlaceStep> step =
          cluster.state.flatMap(it -> next(request, it, cluster.observe()));
      if (step.isEmpty()) {
        return false;
      }
      betweenRequests.run();
      for (Write write : step.get().writes()) {
        cluster.send(write);
        if (--left == 0) {
          return true;
        }
        betweenRequests.run();
      }
    }
    throw new AssertionError("no progress: " + cluster.state + " " + cluster.observe());
  }

  private static Optional<InPlaceStep> next(
      InPlaceRequest request, InPlaceState state, ObservedRestore seen) {
    return switch (InPlacePlan.task(request, Optional.of(state))) {
      case STAGE -> Optional.of(new SpareVolumes(state, seen).recordStaged());
      case BEGIN_SWITCH ->
          Optional.of(
              new VolumeSwitch(state, seen)
                  .begin(request.equals(BACK) ? Side.PREVIOUS : Side.RESTORED, Epoch.NONE));
      case MOVE_VOLUMES -> Optional.of(new VolumeSwitch(state, seen).next(InstantSource.system()));
      case DISCARD -> Optional.of(new SpareVolumes(state, seen).discard());
      case AWAIT_HEALTH, NONE -> Optional.empty();
    };
  }
}
