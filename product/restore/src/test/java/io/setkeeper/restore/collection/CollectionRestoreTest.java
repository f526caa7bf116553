package io.setkeeper.restore.collection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.authoring.create.ExampleSet;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.kubernetes.history.HistoryAnnotation;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.restore.Requests;
import io.setkeeper.restore.common.LiveSource;
import io.setkeeper.restore.state.RestoreStore;
import io.setkeeper.testkit.FakeApi;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The CLI's side of a collection restore, for the set of {@code create} on a fake API server. */
class CollectionRestoreTest {
  private static final List<ObjectNode> SET = ExampleSet.created(Optional.empty());
  private static final String RUNNING = "{\"running\": {}}";

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final FakeApi api = fixture.api();
  private final Kube kube = fixture.kube();
  private final RuntimeTarget runtime = fixture.runtime();
  private final List<String> before;
  private final Set<String> collections = new HashSet<>();

  private record FakeCollections(Set<String> all) implements LiveCollections {
    @Override
    public Optional<List<String>> names(String database) {
      return Optional.of(List.copyOf(all));
    }

    @Override
    public boolean drop(CollectionName name) {
      all.remove(name.collection());
      return true;
    }
  }

  CollectionRestoreTest() {
    kube.create(Ref.to(Kind.NAMESPACE, "", "prod"), Meta.create("v1", "Namespace", "", "prod"));
    SET.stream()
        .filter(it -> Meta.kind(it).equals("StatefulSet"))
        .forEach(it -> kube.create(Ref.of(it, "prod").orElseThrow(), it));
    before = api.stored();
  }

  @Test
  void theWorkerHasTheMembersAccessButIsNoMember() {
    var _ = step(restore("shop.orders", false));
    ObjectNode worker = kube.find(worker().ref()).orElseThrow();
    PodTemplate pod = PodTemplate.of(worker);

    assertThat(MongoSet.of(worker)).isEmpty();
    assertThat(new StatefulSetObject(worker).podLabels())
        .containsOnlyKeys(Labels.COLLECTION_RESTORE);
    assertThat(pod.serviceAccount()).isEqualTo("shop-setkeeper");
    assertThat(pod.sidecars()).isEmpty();
    assertThat(pod.volume("data").orElseThrow().toString()).contains("data-" + Json.name(worker));
    assertThat(PodEditor.env(pod.backup().orElseThrow().tree()).names())
        .contains("MONGODB_PASSWORD", "MONGO_TLS_CA")
        .doesNotContain(BackupSettings.RESTORE_AS);
  }

  @Test
  void theWorkerRequestsWhatMongodDoes() {
    var _ = step(restore("shop.orders", false));

    JsonNode members = kube.find(MongoSet.in(kube, "prod").getFirst().ref()).orElseThrow();
    JsonNode mongod = PodTemplate.of(members).member().orElseThrow().container().tree();
    JsonNode worker = BackupContainer.in(kube.find(worker().ref()).orElseThrow()).orElseThrow();
    assertThat(worker.at("/resources/requests").asObject().retain("cpu", "memory"))
        .isEqualTo(mongod.at("/resources/requests"));
  }

  @Test
  void anExistingTargetIsRefusedBeforeAnythingIsCreated() {
    collections.add("orders");

    assertThatThrownBy(() -> step(restore("shop.orders", false))).hasMessageContaining("EXISTS");
    assertThatThrownBy(() -> step(restore("shop.*", false)))
        .hasMessageContaining("DATABASE_IN_USE");
    assertThat(restore("shop.orders", true).plan(Optional.empty()).steps()).hasSize(4);
    assertThat(api.stored()).isEqualTo(before);
  }

  @Test
  void theSameCommandCollectsARestoreThatFinishedWithoutIt() {
    var _ = step(restore("shop.orders", false));
    Ref pod = runPod(RUNNING, "Copying\nFinished: restored 2 documents\n");
    collections.add("orders");

    CollectionRestoreProcedure again = restore("shop.orders", false);
    List<StepResult> results = List.of(step(again), step(again), step(again), step(again));

    assertThat(results.toString())
        .containsSubsequence("RESUMING", "Copying", "Done", "restored 2 documents");
    kube.delete(pod);
    Ref history = Ref.to(Kind.LEASE, pod.namespace(), "shop-setkeeper");
    assertThat(
            HistoryAnnotation.read(
                    Meta.annotation(kube.find(history).orElseThrow(), Annotations.HISTORY))
                .toString())
        .contains("Restore of collections ended", "restored 2 documents");
    kube.delete(history);
    assertThat(api.stored()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({
    "'restored 2 documents, with options and indexes', true",
    "inserted 2 missing documents, false"
  })
  void changeStreamsAreMentionedOnlyAfterARename(String line, boolean isMentioned) {
    CollectionRestoreProcedure restore = restore("shop.orders", true);
    var _ = step(restore);
    var _ = runPod(RUNNING, "shop.orders: " + line + "\nFinished: restored 2 documents\n");

    String results = List.of(step(restore), step(restore), step(restore)).toString();

    assertThat(results).contains("Done");
    assertThat(results.contains("CHANGE_STREAMS")).isEqualTo(isMentioned);
  }

  @Test
  void anotherRequestLeavesARunningRestoreAlone() {
    var _ = step(restore("shop.orders", false));
    CollectionRestoreProcedure other = restore("shop.carts", false);

    assertThatThrownBy(() -> step(other)).hasMessageContaining("OTHER_RESTORE");
    assertThat(other.abort()).isTrue();
    assertThat(worker().exists()).isTrue();
  }

  @Test
  void aStoppedWorkerKeepsItsVolumeForACorrectedRequest() {
    CollectionRestoreProcedure first = restore("shop.ordres", false);
    var _ = step(first);
    List<String> objects = api.stored();
    var _ = runPod(RUNNING, "Stopped: no match\n");
    assertThat(step(first)).isInstanceOf(StepResult.Done.class);
    assertThat(first.stop()).contains(CollectionReason.STOPPED.with("no match"));

    var _ = step(restore("shop.orders", true));

    assertThat(api.stored()).isEqualTo(objects);
    assertThat(api.requests())
        .anyMatch(
            it -> it.startsWith("PATCH " + worker().ref().path()) && it.contains("shop.orders"));
  }

  @Test
  void anAbortDropsTheTemporaryCollectionOnlyAfterThePodIsGone() {
    CollectionRestoreProcedure restore = restore("shop.orders", true);
    var _ = step(restore);
    Ref pod = runPod(RUNNING, "");
    collections.addAll(List.of("orders", worker().temporary().collection()));

    assertThat(restore.abort()).isFalse();
    assertThat(collections).hasSize(2);
    kube.delete(pod);
    assertThat(restore.abort()).isTrue();

    assertThat(collections).containsExactly("orders");
    assertThat(api.stored()).isEqualTo(before);
  }

  @Test
  void anImageThatCannotBePulledHasARemedy() {
    CollectionRestoreProcedure restore = restore("shop.orders", false);
    var _ = step(restore);
    var _ = runPod("{\"waiting\": {\"reason\": \"ErrImagePull\"}}", "");

    StepReason wait = ((StepResult.Waiting) step(restore)).what();

    assertThat(worker().state().wording(runtime).remedy(wait).orElseThrow())
        .contains("--backup-image", "restore statefulset/shop --abort");
  }

  @Test
  void aVolumeWithOtherDataKeepsItsPvc() {
    CollectionRestoreProcedure restore = restore("shop.orders", true);
    var _ = step(restore);
    Ref pod =
        runPod(
            "{\"terminated\": {\"exitCode\": 1, \"message\": \"Failure code: OTHER_DATA\\n%s\"}}"
                .formatted(RestoreProtocol.OTHER_DATA),
            "");

    assertThat(step(restore))
        .isEqualTo(
            StepResult.Blocked.refused(CollectionReason.OTHER_DATA.with(worker().selector())));
    assertThat(restore.abort()).isFalse();
    kube.delete(pod);
    assertThat(restore.abort()).isTrue();

    assertThat(kube.list(Kind.PERSISTENT_VOLUME_CLAIM, "prod")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "orders, shop.a, not a valid collection name",
    "shop.$(HOME), shop.a, not a valid collection name",
    "*.*, shop.*, not a valid collection name",
    "shop.*, shop.a, must both name",
    "shop.system.views, shop.a, internal data",
    "shop.a, admin.a, internal data"
  })
  void unusableNamesAreRefused(String collection, String as, String message) {
    assertThatThrownBy(() -> CollectionRequest.parse(collection, Optional.of(as), false, List.of()))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining(message);
  }

  private CollectionRestoreProcedure restore(String collection, boolean missing) {
    MongoSet set = MongoSet.in(kube, "prod").getFirst();
    Instant time = Instant.ofEpochSecond(1500);
    return new CollectionRestoreProcedure(
        new MongoDeployment.ReplicaSet(kube, runtime, set),
        new LiveSource(kube, set, new Environment(Map.of()), _ -> {}),
        new FakeCollections(collections),
        new CollectionRequest(
            CollectionRequest.parse(collection, Optional.empty(), missing, List.of()),
            Requests.of(time, false, Optional.empty()),
            Optional.empty(),
            List.of("restore")),
        Clock.fixed(time.plusSeconds(3600), ZoneOffset.UTC));
  }

  private static StepResult step(CollectionRestoreProcedure restore) {
    return restore.step(restore.read());
  }

  private CollectionWorker worker() {
    return new CollectionWorker(kube, new RestoreStore(kube).in("prod").getFirst());
  }

  private Ref runPod(String state, String log) {
    Ref ref = worker().podRef();
    ObjectNode pod = Meta.create("v1", "Pod", "prod", ref.name());
    pod.set("spec", PodTemplate.of(kube.find(worker().ref()).orElseThrow()).spec());
    pod.set(
        "status",
        Json.parse(
            "{\"containerStatuses\": [{\"name\": \"restore\", \"state\": %s}]}".formatted(state)));
    kube.create(ref, pod);
    var _ = api.with("GET " + ref.path() + "/log", log);
    return ref;
  }
}
