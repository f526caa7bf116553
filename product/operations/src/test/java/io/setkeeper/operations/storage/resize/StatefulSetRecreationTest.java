package io.setkeeper.operations.storage.resize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.SavedStatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The replacement of a StatefulSet whose PVCs are deleted with it. */
class StatefulSetRecreationTest {
  private static final Ref SET = Ref.to(Kind.STATEFUL_SET, "shop", "db");
  private static final DesiredVolume WANTED = wanted("2Gi");
  private static final StepResult REPLACED =
      new StepResult.Applied(VolumeReason.REPLACED.with(WANTED.asFact()));

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final Kube kube = fixture.kube();
  private int steps;

  private static DesiredVolume wanted(String size) {
    return new DesiredVolume("data", Quantity.parse(size).orElseThrow(), Optional.empty());
  }

  StatefulSetRecreationTest() {
    FakeSet set = new FakeSet(fixture, "db", 3).withPvcs("1Gi");
    set.annotations().put("meta.helm.sh/release-name", "db");
    set.statefulSet.withObject("/metadata/labels").put("team", "shop");
    set.statefulSet
        .withObject("/spec/persistentVolumeClaimRetentionPolicy")
        .put("whenDeleted", "Delete");
    fixture.controller().settle();
    assertThat(owned(Kind.POD)).hasSize(3);
    assertThat(owned(Kind.PERSISTENT_VOLUME_CLAIM)).hasSize(3);
  }

  private ObjectNode statefulSet() {
    return kube.find(SET).orElseThrow();
  }

  private StatefulSetRecreation recreation(String size) {
    return new StatefulSetRecreation(
        kube,
        SET,
        new ResizeGoal(
            new ResizeRequest(
                Quantity.parse(size), Optional.empty(), Optional.empty(), false, false)));
  }

  private StatefulSetRecreation begun() {
    StatefulSetRecreation recreation = recreation("2Gi");
    var _ = recreation.begin();
    return recreation;
  }

  /** Makes steps until one does not wait, and returns that one. */
  private Optional<StepResult> toItsEnd(StatefulSetRecreation recreation) {
    return until(recreation::step, result -> !(result.orElse(null) instanceof StepResult.Waiting));
  }

  /** Repeats a step. The controller lags: it runs only before every third one. */
  private <T> T until(Supplier<T> step, Predicate<T> isLast) {
    while (steps++ < 100) {
      if (steps % 3 == 0) {
        fixture.controller().settle();
      }
      T result = step.get();
      if (isLast.test(result)) {
        return result;
      }
    }
    throw new AssertionError("no progress");
  }

  /** Makes each step with a command of its own, as if the one before had been killed. */
  private void stepUntil(BooleanSupplier isReached) {
    until(() -> begun().step(), result -> result.isPresent() && isReached.getAsBoolean());
  }

  /** Leaves what a command leaves that is killed right after it has deleted the StatefulSet. */
  private SavedStatefulSet killedAfterTheDeletion() {
    stepUntil(() -> kube.find(SET).filter(it -> !Json.terminating(it)).isEmpty());
    return new SavedStatefulSet(kube, SET);
  }

  private SavedStatefulSet saveSuccessor() {
    SavedStatefulSet saved = new SavedStatefulSet(kube, SET);
    saved.save(NewStatefulSet.of(statefulSet(), WANTED));
    return saved;
  }

  /** The uids of the objects that the present StatefulSet owns. */
  private List<String> owned(Kind type) {
    String owner = kube.find(SET).map(Json::uid).orElse("");
    return kube.list(type, "shop").stream()
        .filter(object -> isOwned(object, owner) && !Json.terminating(object))
        .map(Json::uid)
        .toList();
  }

  private static boolean isOwned(JsonNode object, String owner) {
    return Fields.objects(object, "metadata", "ownerReferences").stream()
        .anyMatch(reference -> Json.text(reference, "uid").equals(owner));
  }

  @Test
  void theNewStatefulSetTakesOverThePodsAndPvcsAndKeepsEverythingElse() {
    ObjectNode before = statefulSet();
    List<String> pods = owned(Kind.POD);
    List<String> pvcs = owned(Kind.PERSISTENT_VOLUME_CLAIM);

    assertThat(toItsEnd(begun())).contains(REPLACED);

    fixture.controller().settle();
    assertThat(owned(Kind.POD)).isEqualTo(pods);
    assertThat(owned(Kind.PERSISTENT_VOLUME_CLAIM)).isEqualTo(pvcs);
    assertThat(Json.uid(statefulSet())).isNotEqualTo(Json.uid(before));
    assertThat(WANTED.isIn(statefulSet())).isTrue();
    assertThat(
            NewStatefulSet.same(
                NewStatefulSet.of(before, WANTED), NewStatefulSet.of(statefulSet(), WANTED)))
        .isTrue();
    assertThat(new SavedStatefulSet(kube, SET).read()).isEmpty();
  }

  /** Each step is made by a command of its own, as if the one before had been killed. */
  @Test
  void aCommandThatWasKilledAfterAnyStepIsContinued() {
    List<String> pods = owned(Kind.POD);
    List<String> pvcs = owned(Kind.PERSISTENT_VOLUME_CLAIM);

    until(() -> begun().step(), Optional.of(REPLACED)::equals);

    assertThat(WANTED.isIn(statefulSet())).isTrue();
    assertThat(new SavedStatefulSet(kube, SET).read()).isEmpty();
    fixture.controller().settle();
    assertThat(owned(Kind.POD)).isEqualTo(pods);
    assertThat(owned(Kind.PERSISTENT_VOLUME_CLAIM)).isEqualTo(pvcs);
  }

  @Test
  void theSuccessorIsSavedAndThePvcsAreReleasedBeforeTheDeletion() {
    String uid = Json.uid(statefulSet());

    assertThat(begun().step()).isPresent();
    assertThat(new SavedStatefulSet(kube, SET).read()).isPresent();
    stepUntil(() -> !NewStatefulSet.deletesPvcs(statefulSet()));

    assertThat(Json.uid(statefulSet())).isEqualTo(uid);
    assertThat(Json.terminating(statefulSet())).isFalse();
  }

  @Test
  void aNewOperationFinishesAnInterruptedReplacementBeforeItsChecks() {
    SavedStatefulSet saved = killedAfterTheDeletion();

    assertThat(toItsEnd(recreation("2Gi"))).contains(REPLACED);

    assertThat(WANTED.isIn(statefulSet())).isTrue();
    assertThat(saved.read()).isEmpty();
  }

  @Test
  void aRequestForAnotherSizeCreatesTheSavedStatefulSetAndDeletesNothingBeforeItsChecks() {
    var _ = killedAfterTheDeletion();

    assertThat(toItsEnd(recreation("3Gi"))).isEmpty();

    assertThat(WANTED.isIn(statefulSet())).isTrue();
  }

  @Test
  void aStatefulSetThatSomebodyElseHasDeletedIsLost() {
    kube.delete(SET);

    assertThat(toItsEnd(begun()))
        .contains(StepResult.Blocked.refused(VolumeReason.STATEFUL_SET_LOST.with()));
  }

  @Test
  void aStatefulSetThatIsMissingAfterAKillIsCreatedFromWhatWasSaved() {
    SavedStatefulSet saved = saveSuccessor();
    kube.deleteAlone(SET, statefulSet());
    fixture.controller().settle();
    List<String> said = new ArrayList<>();

    SavedStatefulSet.createMissing(kube, "shop", Optional.empty(), said::add);

    assertThat(WANTED.isIn(statefulSet())).isTrue();
    assertThat(said).singleElement().asString().contains("statefulset.apps/db");

    assertThat(toItsEnd(recreation("2Gi"))).contains(REPLACED);

    assertThat(saved.read()).isEmpty();
  }

  @Test
  void aMissingStatefulSetThatCantBeCreatedIsTriedAgainAndReportedWithTheWayToCreateIt() {
    String command = saveSuccessor().howToCreate();
    kube.delete(SET);
    fixture.api().forbidding("create statefulsets", "the token has expired");
    StatefulSetRecreation recreation = begun();

    assertThat(List.of(recreation.step(), recreation.step()))
        .containsOnly(
            Optional.of(
                new StepResult.Waiting(
                    VolumeReason.REPLACEMENT_FAILS.with("the token has expired", command))));
    assertThat(command).contains("kubectl get configmap db-resize");
    assertThat(fixture.requests("POST /apis")).hasSizeGreaterThan(1);
  }

  /** What is saved could bring the set back after somebody has deleted it. */
  @Test
  void nothingIsSavedOfAStatefulSetThatCantBeCreated() {
    fixture.api().forbidding("create statefulsets", "ann may not create statefulsets");

    assertThatThrownBy(() -> begun().step())
        .hasMessageContaining("ann may not create statefulsets");
    assertThat(fixture.api().requests()).noneMatch(it -> it.startsWith("POST /api/v1"));
  }

  /** The API server is asked whether it would create the new one. */
  @Test
  void aStatefulSetThatCantBeCreatedAgainIsNotDeleted() {
    fixture
        .objects()
        .get(ProcedureFixture.SET)
        .withObject("/spec")
        .remove("persistentVolumeClaimRetentionPolicy");
    fixture.controller().settle();
    saveSuccessor();
    fixture.api().forbidding("create statefulsets", "ann may not create statefulsets");

    assertThatThrownBy(() -> begun().step())
        .hasMessageContaining("ann may not create statefulsets");
    assertThat(fixture.api().requests()).noneMatch(request -> request.startsWith("DELETE"));
  }
}
