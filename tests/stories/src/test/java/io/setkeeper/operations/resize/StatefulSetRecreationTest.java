package io.setkeeper.operations.resize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.operations.StepResult;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.SavedStatefulSet;
import io.setkeeper.sandbox.Sandbox;
import io.setkeeper.sandbox.SandboxSettings;
import io.setkeeper.testkit.FakeApi;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The replacement of a StatefulSet in a sandbox whose pods run no containers. */
class StatefulSetRecreationTest {
  private static final Ref SET = Ref.to(Kind.STATEFUL_SET, "default", "db");
  private static final WantedVolume WANTED = wanted("2Gi");
  private static final StepResult REPLACED =
      new StepResult.Applied(VolumeReason.REPLACED.with(WANTED.asFact()));

  @TempDir private Path folder = Path.of("");
  private Optional<Sandbox> sandbox = Optional.empty();
  private Optional<Kube> client = Optional.empty();

  private static WantedVolume wanted(String size) {
    return new WantedVolume("data", Quantity.parse(size).orElseThrow(), Optional.empty());
  }

  @BeforeEach
  void aSetWhoseClaimsAreDeletedWithIt() {
    sandbox = Optional.of(Sandbox.start(new SandboxSettings(folder, List.of())));
    client = Optional.of(Kube.open(sandbox.get().kubeconfig()));
    kube()
        .create(
            SET,
            Json.parse(
                """
                {"apiVersion": "apps/v1", "kind": "StatefulSet",
                 "metadata": {"name": "db", "namespace": "default", "labels": {"team": "shop"},
                              "annotations": {"meta.helm.sh/release-name": "db"}},
                 "spec": {"replicas": 3, "serviceName": "db", "podManagementPolicy": "Parallel",
                   "persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"},
                   "selector": {"matchLabels": {"app": "db"}},
                   "template": {"metadata": {"labels": {"app": "db"}},
                                "spec": {"containers": [{"name": "mongo", "image": "mongo"}]}},
                   "volumeClaimTemplates": [{"metadata": {"name": "data"},
                     "spec": {"accessModes": ["ReadWriteOnce"],
                              "resources": {"requests": {"storage": "1Gi"}}}}]}}
                """));
    await().until(() -> owned(Kind.POD).size() == 3);
    await().until(() -> owned(Kind.PERSISTENT_VOLUME_CLAIM).size() == 3);
  }

  @AfterEach
  void stop() {
    client.ifPresent(Kube::close);
    sandbox.ifPresent(Sandbox::close);
  }

  private Kube kube() {
    return client.orElseThrow();
  }

  private ObjectNode statefulSet() {
    return kube().find(SET).orElseThrow();
  }

  private static StatefulSetRecreation recreation(Kube kube, String size) {
    return new StatefulSetRecreation(
        kube,
        SET,
        new ResizeGoal(
            new ResizeRequest(
                Quantity.parse(size), Optional.empty(), Optional.empty(), false, false)));
  }

  private static StatefulSetRecreation begun(Kube kube) {
    StatefulSetRecreation recreation = recreation(kube, "2Gi");
    var _ = recreation.begin();
    return recreation;
  }

  /** Makes steps until one does not wait, and returns that one. */
  private static Optional<StepResult> toItsEnd(StatefulSetRecreation recreation) {
    return await()
        .until(recreation::step, result -> !(result.orElse(null) instanceof StepResult.Waiting));
  }

  /** Leaves what a command leaves that is killed right after it has deleted the StatefulSet. */
  private SavedStatefulSet killedAfterTheDeletion() {
    await()
        .until(
            () ->
                begun(kube()).step().isPresent()
                    && kube().find(SET).filter(it -> !Json.terminating(it)).isEmpty());
    return new SavedStatefulSet(kube(), SET);
  }

  /** The uids of the objects that the present StatefulSet owns. */
  private List<String> owned(Kind type) {
    String owner = kube().find(SET).map(Json::uid).orElse("");
    return kube().list(type, "default").stream()
        .filter(object -> isOwned(object, owner) && !Json.terminating(object))
        .map(Json::uid)
        .toList();
  }

  private static boolean isOwned(JsonNode object, String owner) {
    return Fields.objects(object, "metadata", "ownerReferences").stream()
        .anyMatch(reference -> Json.text(reference, "uid").equals(owner));
  }

  @Test
  void theNewStatefulSetTakesOverThePodsAndClaimsAndKeepsEverythingElse() {
    ObjectNode before = statefulSet();
    List<String> pods = owned(Kind.POD);
    List<String> claims = owned(Kind.PERSISTENT_VOLUME_CLAIM);

    assertThat(toItsEnd(begun(kube()))).contains(REPLACED);

    await().until(() -> owned(Kind.POD).equals(pods));
    await().until(() -> owned(Kind.PERSISTENT_VOLUME_CLAIM).equals(claims));
    assertThat(Json.uid(statefulSet())).isNotEqualTo(Json.uid(before));
    assertThat(WANTED.isIn(statefulSet())).isTrue();
    assertThat(
            NewStatefulSet.same(
                NewStatefulSet.of(before, WANTED), NewStatefulSet.of(statefulSet(), WANTED)))
        .isTrue();
    assertThat(new SavedStatefulSet(kube(), SET).read()).isEmpty();
  }

  /** Each step is made by a command of its own, as if the one before had been killed. */
  @Test
  void aCommandThatWasKilledAfterAnyStepIsContinued() {
    List<String> pods = owned(Kind.POD);
    List<String> claims = owned(Kind.PERSISTENT_VOLUME_CLAIM);

    await().until(() -> begun(kube()).step().equals(Optional.of(REPLACED)));

    assertThat(WANTED.isIn(statefulSet())).isTrue();
    assertThat(new SavedStatefulSet(kube(), SET).read()).isEmpty();
    await().until(() -> owned(Kind.POD).equals(pods));
    await().until(() -> owned(Kind.PERSISTENT_VOLUME_CLAIM).equals(claims));
  }

  @Test
  void theSuccessorIsSavedAndTheClaimsAreReleasedBeforeTheDeletion() {
    String uid = Json.uid(statefulSet());

    assertThat(begun(kube()).step()).isPresent();
    assertThat(new SavedStatefulSet(kube(), SET).read()).isPresent();
    await()
        .until(
            () -> begun(kube()).step().isPresent() && !NewStatefulSet.deletesClaims(statefulSet()));

    assertThat(Json.uid(statefulSet())).isEqualTo(uid);
    assertThat(Json.terminating(statefulSet())).isFalse();
  }

  @Test
  void aNewOperationFinishesAnInterruptedReplacementBeforeItsChecks() {
    SavedStatefulSet saved = killedAfterTheDeletion();

    assertThat(toItsEnd(recreation(kube(), "2Gi"))).contains(REPLACED);

    assertThat(WANTED.isIn(statefulSet())).isTrue();
    assertThat(saved.read()).isEmpty();
  }

  @Test
  void aRequestForAnotherSizeCreatesTheSavedStatefulSetAndDeletesNothingBeforeItsChecks() {
    var _ = killedAfterTheDeletion();

    assertThat(toItsEnd(recreation(kube(), "3Gi"))).isEmpty();

    assertThat(WANTED.isIn(statefulSet())).isTrue();
  }

  @Test
  void aStatefulSetThatSomebodyElseHasDeletedIsLost() {
    kube().delete(SET);

    assertThat(toItsEnd(begun(kube())))
        .contains(StepResult.Blocked.refused(VolumeReason.STATEFUL_SET_LOST.with()));
  }

  @Test
  void aStatefulSetThatIsMissingAfterAKillIsCreatedFromWhatWasSaved() {
    SavedStatefulSet saved = new SavedStatefulSet(kube(), SET);
    saved.save(NewStatefulSet.of(statefulSet(), WANTED));
    kube().deleteAlone(SET, statefulSet());
    await().until(() -> kube().find(SET).isEmpty());
    List<String> said = new ArrayList<>();

    SavedStatefulSet.createMissing(kube(), "default", Optional.empty(), said::add);

    assertThat(WANTED.isIn(statefulSet())).isTrue();
    assertThat(said).singleElement().asString().contains("statefulset.apps/db");

    assertThat(toItsEnd(recreation(kube(), "2Gi"))).contains(REPLACED);

    assertThat(saved.read()).isEmpty();
  }

  @Test
  void aMissingStatefulSetThatCantBeCreatedIsTriedAgainAndReportedWithTheWayToCreateIt()
      throws Exception {
    String sets = "/apis/apps/v1/namespaces/default/statefulsets";
    ObjectNode saved = Json.object();
    Json.with(saved, "metadata", "labels").put("app.kubernetes.io/managed-by", "setkeeper");
    Json.with(saved, "data")
        .put("statefulset.json", NewStatefulSet.of(statefulSet(), WANTED).toString());
    try (FakeApi api =
            new FakeApi()
                .with("GET /api/v1/namespaces/default/configmaps/db-resize", saved.toString())
                .forbidding("POST " + sets, "the token has expired");
        Kube denied = Kube.open(api.kubeconfig(folder))) {
      StatefulSetRecreation recreation = begun(denied);
      String command = new SavedStatefulSet(denied, SET).howToCreate();

      assertThat(List.of(recreation.step(), recreation.step()))
          .containsOnly(
              Optional.of(
                  new StepResult.Waiting(
                      VolumeReason.REPLACEMENT_FAILS.with("the token has expired", command))));
      assertThat(command).contains("kubectl get configmap db-resize");
      assertThat(api.requests()).filteredOn(it -> it.startsWith("POST")).hasSizeGreaterThan(1);
    }
  }

  /** What is saved could bring the set back after somebody has deleted it. */
  @Test
  void nothingIsSavedOfAStatefulSetThatCantBeCreated() throws Exception {
    String sets = "/apis/apps/v1/namespaces/default/statefulsets";
    try (FakeApi api =
            new FakeApi()
                .with("GET " + sets + "/db", statefulSet().toString())
                .forbidding("POST " + sets, "ann may not create statefulsets");
        Kube denied = Kube.open(api.kubeconfig(folder))) {
      assertThatThrownBy(() -> begun(denied).step())
          .hasMessageContaining("ann may not create statefulsets");
      assertThat(api.requests()).noneMatch(it -> it.startsWith("POST /api/v1"));
    }
  }

  /** The API server is asked whether it would create the new one. */
  @Test
  void aStatefulSetThatCantBeCreatedAgainIsNotDeleted() throws Exception {
    ObjectNode live = statefulSet();
    Json.with(live, "spec").remove("persistentVolumeClaimRetentionPolicy");
    String sets = "/apis/apps/v1/namespaces/default/statefulsets";
    ObjectNode saved = Json.object();
    Json.with(saved, "metadata", "labels").put("app.kubernetes.io/managed-by", "setkeeper");
    Json.with(saved, "data").put("statefulset.json", NewStatefulSet.of(live, WANTED).toString());
    try (FakeApi api =
            new FakeApi()
                .with("GET " + sets + "/db", live.toString())
                .with("GET /api/v1/namespaces/default/configmaps/db-resize", saved.toString())
                .forbidding("POST " + sets, "ann may not create statefulsets");
        Kube denied = Kube.open(api.kubeconfig(folder))) {
      assertThatThrownBy(() -> begun(denied).step())
          .hasMessageContaining("ann may not create statefulsets");
      assertThat(api.requests()).noneMatch(request -> request.startsWith("DELETE"));
    }
  }
}
